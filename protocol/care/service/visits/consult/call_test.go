package consult_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
)

// callCase is an accepted case in a mode.
func (f *fixture) callCase(mode consultation.Mode) care.ID {
	c := f.load(f.county, f.active())
	c.Mode = mode
	f.county.Seed(consultation.CaseKind.Ref(c.ID), c.Person, c)
	f.Settle()
	return c.ID
}

func voiceCall(id care.ID) consult.CallJoin {
	return consult.CallJoin{Case: id, Mode: consultation.ByVoice, Agreed: true}
}

func TestCallRules(t *testing.T) {
	f := setUp(t)
	id, other := f.callCase(consultation.ByVoice), f.pay(f.ask(form{"doctor": colleague.ID}))
	for code, try := range map[protocol.Code]struct {
		who care.Actor
		in  consult.CallJoin
	}{
		"recording-not-agreed": {patient, consult.CallJoin{Case: id, Mode: consultation.ByVoice}},
		"call-mode":            {patient, consult.CallJoin{Case: id, Mode: consultation.ByVideo, Agreed: true}},
		"not-accepted":         {patient, voiceCall(other)},
		"not-participant":      {colleague, voiceCall(id)},
		"not-yours":            {caretest.Resident("ben"), voiceCall(id)},
		"role":                 {supervisor, voiceCall(id)},
	} {
		f.county.Refused(code, try.who, "consult.call-join", try.in)
	}
	f.do(f.county, verified(colleague), "consult.accept", form{"case": other})
	f.county.Refused("call-mode", patient, "consult.call-join", voiceCall(other))

	f.station.Cut()
	ticket := consult.CallTicket{Consent: f.do(f.station, patient, "consult.call-join", voiceCall(id))}
	caretest.Show[any](f.station, patient, "consult.call-room", ticket)
	f.station.Restore()
	f.Settle()
	if status := f.page(f.county, doctor, id).Status.Text; status != "对方刚刚请求了通话" {
		t.Errorf("the doctor sees %q", status)
	}
	if got := caretest.Show[consult.CallAdmission](f.county, patient, consult.AdmitToCall, ticket); got.Case != id || got.Video {
		t.Errorf("admission: %+v", got)
	}
	f.Advance(2*time.Hour + time.Minute)
	f.county.ShowRefused("call-expired", patient, consult.AdmitToCall, ticket)
	ticket.Consent = f.do(f.county, doctor, "consult.call-join", voiceCall(id))
	f.county.Seed(care.ConsentRef(patient.ID, care.ConsentHealth), patient.ID, &care.Consent{Person: patient.ID})
	f.county.ShowRefused("no-consent", doctor, consult.AdmitToCall, ticket)
}

func TestOnlyReviewersWithAReasonOpenRecordings(t *testing.T) {
	f := setUp(t)
	id, call := f.callCase(consultation.ByVoice), consult.ByCall{Call: "call1"}
	segment := consult.CallSegment{Call: call.Call, Stream: 1, Start: f.Now(), Blob: photo}
	f.county.Refused("not-found", care.Machine("calls"), consult.SaveSegment, segment)
	segment.Consent = f.do(f.county, doctor, "consult.call-join", voiceCall(id))
	for _, seq := range []int{0, 0, 2} {
		segment.Seq, segment.Last = seq, seq == 2
		f.do(f.county, care.Machine("calls"), consult.SaveSegment, segment)
	}
	if f.load(f.county, id).Answered.IsZero() {
		t.Error("the case would expire although the doctor has talked")
	}
	for who, want := range map[care.Actor]int{supervisor: 1, patient: 0} {
		links := slices.DeleteFunc(f.page(f.county, who, id).Items, func(i consult.TimelineItem) bool {
			return i.Path != "/consult/recording/call1"
		})
		if len(links) != want {
			t.Errorf("the %s's timeline has %d links to the recording", who.Role, len(links))
		}
	}
	streams := func(who care.Actor) []consult.CallStream {
		return caretest.Show[consult.CallRecording](f.county, who, consult.ShowRecording, call).Streams
	}
	f.county.ShowRefused("role", villageDoctor, consult.ShowRecording, call)
	f.county.StateReason(colleague, patient.ID)
	f.county.Refused("not-participant", colleague, "consult.call-review", form{"case": id, "text": "x"})
	f.county.Refused("text-missing", supervisor, "consult.call-review", form{"case": id, "text": " "})
	f.do(f.county, supervisor, "consult.call-review", form{"case": id, "text": "投诉核查"})
	if got := streams(supervisor); len(got) != 1 || len(got[0].Segments) != 2 || got[0].Complete || streams(doctor) != nil {
		t.Errorf("want one stream with a gap, for the supervisor only: %+v", got)
	}
	f.Advance(time.Hour)
	if streams(supervisor) != nil {
		t.Error("the reason does not expire")
	}
}

func TestRecordingsAreDestroyedAfterThreeYears(t *testing.T) {
	f := setUp(t)
	f.county.Seed(care.ResidentKind.Ref(patient.ID), patient.ID, &care.Person{
		Name: "anna", Birth: "1955-03-07", Vouched: villageDoctor.ID, Home: "v01", Registered: f.Now().AddDate(-1, 0, 0),
	})
	consent := f.do(f.county, doctor, "consult.call-join", voiceCall(f.callCase(consultation.ByVoice)))
	f.do(f.county, care.Machine("calls"), consult.SaveSegment, consult.CallSegment{Call: "call1", Consent: consent, Blob: photo})
	recorded := f.Now()
	for _, step := range []struct{ days, want int }{{-1, 1}, {31, 0}} {
		f.At(recorded.AddDate(3, 0, step.days))
		f.Chores()
		f.county.Look(func(r protocol.Reader) error {
			refs, _, _, err := consult.RecordedBlobs(r, time.Time{})
			if len(refs) != step.want {
				t.Errorf("%d segments after three years and %d days", len(refs), step.days)
			}
			return err
		})
	}
}

func TestCallsAreSoldOnlyWithARelay(t *testing.T) {
	f := setUp(t)
	f.labReport(1, "lab1")
	interpret := func(mode consultation.Mode) form { return request(form{"reports": []string{"r1"}, "mode": mode}) }
	check := func(want bool) {
		t.Helper()
		for _, at := range []*caretest.Site{f.station, f.county} {
			page := fmt.Sprint(caretest.Show[any](at, patient, "consult.interpret-form", form{"doctor": doctor.ID}))
			for _, mode := range []consultation.Mode{consultation.ByVoice, consultation.ByVideo} {
				if strings.Contains(page, string(mode)) != want {
					t.Errorf("%s should be offered: %t; the form is %s", mode, want, page)
				}
				at.Refused("mode-off", patient, "consult.ask", request(form{"mode": mode}))
				if !want {
					at.Refused("mode-off", patient, "consult.interpret", interpret(mode))
				}
			}
		}
	}
	check(false)
	f.do(f.county, care.Machine("calls"), consult.OfferCalls, consult.CallOffer{Relay: true})
	check(true)
	id := f.do(f.station, patient, "consult.interpret", interpret(consultation.ByVideo))
	f.do(f.station, patient, "consult.cancel", form{"case": id})
	f.do(f.county, care.Machine("calls"), consult.OfferCalls, consult.CallOffer{})
	check(false)
	f.expect(f.ask(form{"mode": consultation.ByVideo, "text": "喝了农药"}), consultation.Closed, consultation.RedFlag)
}
