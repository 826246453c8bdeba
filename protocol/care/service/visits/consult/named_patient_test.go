package consult_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/triage"
)

func TestTheSignsFollowAFormThatNamedThePatient(t *testing.T) {
	for text, want := range map[string]string{
		"咳嗽三天": screening.SignsQuestion, "我妈咳嗽三天": screening.WhoQuestion, "小孩咳嗽三天": screening.WhoQuestion, "三岁，咳嗽": screening.WhoQuestion,
	} {
		f := setUp(t)
		id := f.station.Do(patient, "consult.ask", request(form{"text": text})).Asks
		for who, want := range map[bool]string{false: want, true: screening.WhoQuestion} {
			p := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": id, "who": who}).Prompt
			if p.Question != want || (p.Others != nil) != (want == screening.SignsQuestion) {
				t.Errorf("%s, who %t: asks %q, with the way out %v", text, who, p.Question, p.Others)
			}
		}
	}
}

func TestOneTapAnswersForTheNamedPatient(t *testing.T) {
	for choice, value := range map[string]string{"": "no", "exposure": "yes"} {
		f := setUp(t)
		id := f.station.Do(patient, "consult.ask", request(nil)).Asks
		f.station.Do(patient, "triage.confirm", form{"id": id, "named": true, "question": "signs", "value": value, "choice": choice})
		p := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": id})
		if p.Question != "" || (p.Urgency == "emergency") != (value == "yes") {
			t.Errorf("%q ends as %s, and asks %q", choice, p.Urgency, p.Question)
		}
	}
}

func TestACarerWhoWritesOfHerselfIsAskedWhoIsIll(t *testing.T) {
	for text, want := range map[string]string{
		"咳嗽三天": screening.SignsQuestion, "我自己这两天腰疼，月经也推迟了": screening.WhoQuestion, "不是我妈，是我头疼两天了": screening.WhoQuestion,
	} {
		f := setUp(t)
		ward := f.register("ward", "1940-01-01")
		carer := f.station.MayActFor(patient.ID, ward.ID)
		id := f.station.Do(carer, "consult.ask", request(form{"person": ward.ID, "text": text})).Asks
		if got := caretest.Show[triage.ConfirmPage](f.station, carer, "triage.question", form{"id": id}).Prompt.Question; got != want {
			t.Errorf("%s: asks %q", text, got)
		}
	}
}

func TestACarerWhoMayMeanAnotherChildIsAskedWhoIsIll(t *testing.T) {
	for text, want := range map[string]string{
		"咳嗽三天": screening.SignsQuestion, "14岁，咳嗽三天": screening.WhoQuestion, "他哥哥也咳嗽": screening.WhoQuestion, "孩子咳嗽三天": screening.WhoQuestion,
	} {
		f := setUp(t)
		child := f.register("child", f.Now().AddDate(-5, 0, 0).Format("2006-01-02"))
		carer := f.station.MayActFor(patient.ID, child.ID)
		id := f.station.Do(carer, "consult.ask", request(form{"person": child.ID, "text": text})).Asks
		if got := caretest.Show[triage.ConfirmPage](f.station, carer, "triage.question", form{"id": id}).Prompt.Question; got != want {
			t.Errorf("%s: asks %q", text, got)
		}
	}
}

func TestACarerIsNotAskedAgainWhatTriageAsked(t *testing.T) {
	const son, neighbour = "20", "99"
	for _, c := range []struct{ relation, triaged, asked, want string }{
		{son, "咳嗽三天", "我妈咳嗽三天", ""},
		{son, "我妈咳嗽三天", "我妈咳嗽三天了", ""},
		{neighbour, "她咳嗽三天", "她咳嗽三天", ""},
		{son, "咳嗽三天", "我妈咳嗽三天，还头痛", screening.SignsQuestion},
		{son, "咳嗽三天", "我爸咳嗽三天", screening.WhoQuestion},
		{son, "咳嗽三天", "我妈的朋友咳嗽三天", screening.WhoQuestion},
		{son, "咳嗽三天", "我妈好了，我咳嗽三天", screening.WhoQuestion},
		{neighbour, "咳嗽三天", "我妈咳嗽三天", screening.WhoQuestion},
		{son, "咳嗽三天", "我妈咳嗽三天，现在胸痛，喘不上气", string(consultation.RedFlag)},
	} {
		f := setUp(t)
		mother := f.register("mother", "1930-01-01")
		carer := f.station.MayActFor(patient.ID, mother.ID)
		f.station.Seed(care.RelationRef(patient.ID, mother.ID), mother.ID, &care.Relation{
			Guardian: patient.ID, Ward: mother.ID, Relation: c.relation, Errands: []care.Errand{care.ErrandWhole}, At: f.Now(),
		})
		f.county.Seed(care.ItemRef(triage.Item), "", &care.Item{State: care.ItemOnline})
		f.Settle()
		id := f.station.Do(carer, "triage.describe", form{"text": c.triaged}).Asks
		for _, step := range []string{screening.WhoQuestion, screening.SignsQuestion} {
			f.station.Do(carer, "triage.confirm", form{"id": id, "question": step, "value": "no"})
		}
		asked := f.station.Do(carer, "consult.ask", request(form{"person": mother.ID, "text": c.asked}))
		got := string(f.load(f.station, asked.About.ID).Outcome)
		if asked.Asks != "" {
			got = caretest.Show[triage.ConfirmPage](f.station, carer, "triage.question", form{"id": asked.Asks}).Prompt.Question
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
