package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/consult"
	"xiangyi/protocol/care/roster"
	"xiangyi/protocol/care/triage"
)

func TestAQuestionAboutSomebodyUnregisteredIsCancelled(t *testing.T) {
	f := setUp(t)
	asked := f.station.Do(patient, "consult.ask", request(nil))
	for _, choice := range []string{"other", "child"} {
		f.station.Do(patient, "triage.confirm", form{"id": asked.Asks, "question": "who", "value": "yes", "choice": choice})
	}
	for {
		open := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": asked.Asks}).Question
		if open == "" {
			break
		}
		f.station.Do(patient, "triage.confirm", form{"id": asked.Asks, "question": open, "value": "no"})
	}
	p := caretest.Show[consult.CasePage](f.station, patient, "consult.case", form{"case": asked.About.ID})
	if p.Outcome != consult.Cancelled || p.OtherPatient != asked.Asks {
		t.Errorf("the case is %s, and offers relatives for %q", p.Outcome, p.OtherPatient)
	}
}

func TestAQuestionMovesWithoutTheAskersHistory(t *testing.T) {
	f := setUp(t)
	ward := f.register("ward", "1940-01-01")
	forWard := f.station.MayActFor(patient.ID, ward.ID)
	for id, name := range map[care.ID]string{"t1": "氨氯地平", "t2": "二甲双胍"} {
		taking := &care.Taking{Person: patient.ID, Name: name, Until: "2099-01-01", At: f.Now()}
		f.station.Seed(protocol.Ref{Kind: care.KindTaking, ID: id}, patient.ID, taking)
	}
	asked := f.station.Do(patient, "consult.ask", request(form{"history": "二甲双胍、氨氯地平，他有哮喘", "duration": "三天", "photo": photo}))
	again := caretest.Show[care.Resubmission](f.station, patient, "triage.resubmission", form{"id": asked.Asks, "patient": ward.ID})
	if in := again.Input.(consult.Ask); in.Text != "咳嗽三天" || in.Duration != "三天" || in.History != "他有哮喘" || in.Photo.Ref != photo.Ref {
		t.Errorf("resubmitted as %+v", in)
	}
	moved := f.do(f.station, forWard, again.Action, again.Input)
	f.do(f.station, patient, "triage.confirm", refiled(asked.Asks))
	if c := f.load(f.county, moved); c.Person != ward.ID || c.State != consult.Unpaid {
		t.Errorf("the ward's case is %+v", c)
	}
	if c := f.load(f.county, asked.About.ID); c.Outcome != consult.Cancelled {
		t.Errorf("the asker's case is %+v", c)
	}
}

func refiled(screening care.ID) form {
	return form{"id": screening, "question": "who", "value": "yes", "choice": care.ChoiceRefiled}
}

func TestAPaidQuestionAboutSomebodyElseIsRefunded(t *testing.T) {
	for name, end := range map[string]func(f *fixture, screening care.ID){
		"refiled": func(f *fixture, screening care.ID) { f.do(f.station, patient, "triage.confirm", refiled(screening)) },
		"unregistered": func(f *fixture, screening care.ID) {
			for _, choice := range []string{"other", "adult"} {
				f.do(f.station, patient, "triage.confirm", form{"id": screening, "question": "who", "value": "yes", "choice": choice})
			}
			f.do(f.station, patient, "triage.confirm", form{"id": screening, "question": "signs", "value": "no"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			asked := f.station.Do(patient, "consult.ask", request(nil))
			id := f.pay(asked.About.ID)
			end(f, asked.Asks)
			f.county.Look(func(r protocol.Reader) error {
				v, err := care.InvoiceOf(r, roster.Services(), care.OrderID(consult.Ref(id)))
				if err == nil && (v.Refunding == 0 || v.Paid > 0) {
					t.Errorf("paid %d, refunding %d", v.Paid, v.Refunding)
				}
				return err
			})
		})
	}
}

func TestAnAcceptedQuestionIsNotWithdrawn(t *testing.T) {
	f := setUp(t)
	asked := f.station.Do(patient, "consult.ask", request(nil))
	id := f.accept(f.pay(asked.About.ID))
	f.station.Refused("wrong-type", patient, "triage.confirm", refiled(asked.Asks))
	f.expect(id, consult.Active, "")
}

func TestWhoIsIllIsAskedOnlyInDoubt(t *testing.T) {
	const old, fertile = "1955-03-07", "2000-01-01"
	for name, c := range map[string]struct {
		birth             string
		in                form
		proxy, askedOther bool
		want              string
	}{
		"own complaint":      {birth: old, in: form{"text": "我咳嗽三天"}, want: care.SignsQuestion},
		"a statin":           {birth: old, in: form{"history": "阿托伐他汀钙片、替米沙坦片"}, want: care.SignsQuestion},
		"a relative":         {birth: old, in: form{"text": "我爹咳嗽三天"}, want: care.WhoQuestion},
		"a child":            {birth: old, in: form{"text": "孩子咳嗽三天"}, want: care.WhoQuestion},
		"an age":             {birth: old, in: form{"text": "三岁，咳嗽三天"}, want: care.WhoQuestion},
		"in the history":     {birth: old, in: form{"history": "他有哮喘"}, want: care.WhoQuestion},
		"no symptom":         {birth: old, in: form{"text": "请看看这张照片", "photo": photo}, want: care.WhoQuestion},
		"may be pregnant":    {birth: fertile, in: form{}, want: care.WhoQuestion},
		"written by a proxy": {birth: old, in: form{}, proxy: true, want: care.WhoQuestion},
		"after another's":    {birth: old, in: form{}, askedOther: true, want: care.WhoQuestion},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			writer := f.register("berta", c.birth)
			c.in["person"] = writer.ID
			if c.proxy {
				writer = f.station.MayActFor(patient.ID, writer.ID)
			}
			if c.askedOther {
				earlier := f.channels()["triage"](writer, "拉肚子").Asks
				f.station.Do(writer, "triage.confirm", form{"id": earlier, "question": "who", "value": "yes", "choice": "other"})
			}
			asked := f.station.Do(writer, "consult.ask", request(c.in))
			page := caretest.Show[triage.ConfirmPage](f.station, writer, "triage.question", form{"id": asked.Asks})
			if page.Question != c.want {
				t.Errorf("the first question is %q, want %q", page.Question, c.want)
			}
		})
	}
}

func TestAWomanWhoWritesForHerselfIsAskedOnlyAboutPregnancy(t *testing.T) {
	for answer, want := range []string{"产后", "怀孕了"} {
		f := setUp(t)
		writer := f.register("berta", "2000-01-01")
		asked := f.station.Do(writer, "consult.ask", request(form{"person": writer.ID}))
		question := func() triage.ConfirmPage {
			return caretest.Show[triage.ConfirmPage](f.station, writer, "triage.question", form{"id": asked.Asks})
		}
		p := question().Prompt
		if p.AsksWho() || len(p.Options) != 2 || !strings.Contains(p.Wording.ZH, "怀孕") {
			t.Fatalf("she is asked %+v", p)
		}
		o := p.Options[answer]
		f.station.Do(writer, "triage.confirm", form{"id": asked.Asks, "question": p.Question, "value": o.Value, "choice": o.Choice})
		next := question()
		if next.Question != care.SignsQuestion || !strings.Contains(next.Complaint.Answers[0].Wording.ZH, want) {
			t.Errorf("after %s: %q, with %+v on record", o.Label.ZH, next.Question, next.Complaint.Answers)
		}
	}
}
