package consult_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// urgentCase is an accepted case for which the engine has advised a doctor today.
func (f *fixture) urgentCase() care.ID {
	answer, _ := f.askDoubtful(doubtful)
	f.outcome(patient, answer, -1)
	f.Settle()
	f.Advance(time.Minute)
	return f.accept(answer.About.ID)
}

func TestAVerdictGivesWayOnlyToALaterAnswer(t *testing.T) {
	f := setUp(t)
	id := f.urgentCase()
	expect := func(when string, superseded bool) {
		t.Helper()
		if p := f.page(f.station, patient, id); p.Today == nil || p.Superseded != superseded {
			t.Errorf("%s: verdict %v, superseded %t", when, p.Today, p.Superseded)
		}
		f.Advance(time.Minute)
	}
	expect("before the answer", false)
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水"})
	expect("after the answer", true)
	later := f.station.Do(patient, "consult.send", form{"case": id, "text": doubtful})
	f.outcome(patient, later, -1)
	f.Settle()
	expect("after a later text", false)
	f.do(f.county, doctor, "consult.close", conclusion(id))
	expect("after the conclusion", true)
}

func TestUrgentAdviceComesBeforePayment(t *testing.T) {
	for text, want := range map[string]string{"咳嗽三天": "/payment/for/", doubtful: "/consult/case/", "胸口疼得厉害": "/consult/case/"} {
		f := setUp(t)
		answer := f.station.Do(patient, "consult.ask", request(form{"text": text}))
		f.outcome(patient, answer, -1)
		to := caretest.Show[interface{ RedirectPath() string }](f.station, patient, "consult.sent", form{"case": answer.About.ID})
		if !strings.HasPrefix(to.RedirectPath(), want) {
			t.Errorf("%s leads to %s", text, to.RedirectPath())
		}
	}
}

func TestARenewalProposesThePlaceLastChosen(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	expect := func(want string) {
		t.Helper()
		page := caretest.Show[any](r.station, patient, "consult.renew-form", form{"doctor": doctor.ID})
		if got := reflect.ValueOf(page).FieldByName("Place").String(); got != want {
			t.Errorf("proposes %s, want %s", got, want)
		}
	}
	expect("later") // she has chosen none yet
	r.must(r.choose())
	expect("c1")
	r.must(r.deliver())
	expect("later")
}

func TestARenewalsInstructionReachesItsEnding(t *testing.T) {
	const plan = "多喝水"
	r := newRenewal(t, renewalDrafted)
	for _, stage := range []int{renewalSigned, renewalReviewed} {
		r.advance(stage)
		steps := caretest.Show[parts.Waiting](r.station, patient, parts.WaitingView, nil).Steps
		if len(steps) == 0 || steps[0].Instruction != plan {
			t.Errorf("stage %d: the home page lists %+v", stage, steps)
		}
	}
	r.station.Look(func(rd protocol.Reader) error {
		slip, err := prescription.SlipOf(rd, r.rx)
		if len(slip.Notes) == 0 || slip.Notes[0] != "医生交代："+plan {
			t.Errorf("the slip says %q", slip.Notes)
		}
		return err
	})
}
