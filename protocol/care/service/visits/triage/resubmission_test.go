package triage_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/triage"
)

// ward links a person to anna, and returns her acting for them.
func (v *village) ward(id care.ID, years int) care.Actor {
	birth := v.world.Now().AddDate(-years, 0, -1).Format("2006-01-02")
	v.Register(id, care.Person{Name: string(id), Sex: "1", Birth: birth}, care.ConsentBasic, care.ConsentHealth)
	return v.MayActFor(anna.ID, id)
}

func TestOnlySomebodyUnregisteredIsAskedTheirGroup(t *testing.T) {
	v := newVillage(t)
	id := v.Do(anna, "triage.describe", in{"symptom": "cough"}).Asks
	offers := func(p triage.ConfirmPage) (out string) {
		for _, o := range p.Prompt.Options {
			out += string(o.Value) + ":" + o.Choice + " "
		}
		return out
	}
	if p := v.screening(id); offers(p) != "no: yes:other " || p.Prompt.Screening != id {
		t.Errorf("first: %s, with the relatives of %q", offers(p), p.Prompt.Screening)
	}
	if got := offers(v.tap(id, "other")); got != "yes:adult yes:child yes:infant yes:maternal " {
		t.Errorf("then: %s", got)
	}
	if p := v.tap(id, "child"); p.Question != screening.SignsQuestion || v.onTimeline(p.About) {
		t.Errorf("last: %+v", p.Screening)
	}
	v.Do(anna, "triage.confirm", in{"id": id, "question": "who", "value": "no"})
	if !v.onTimeline(v.screening(id).About) {
		t.Error("a corrected answer does not count")
	}
}

// A session stays with a relative after their errand, and the next complaint may be anybody's.
func TestEveryComplaintOfASwitchedSessionAsksWhoIsIll(t *testing.T) {
	for _, years := range []int{3, 80} {
		for _, text := range []string{"咳嗽两天了", "我爸胳膊起疹子很痒三天了", "怀孕了感冒能吃药吗"} {
			v := newVillage(t)
			who := v.ward("ward", years)
			asks := v.Do(who, "triage.describe", in{"text": text}).Asks
			question := caretest.Show[triage.ConfirmPage](v.Site, who, "triage.question", in{"id": asks}).Question
			if question != screening.WhoQuestion {
				t.Errorf("for a ward of %d, %s asks %q", years, text, question)
			}
		}
	}
}

func TestAComplaintMovesToItsPatient(t *testing.T) {
	for _, action := range []screening.Resubmission{
		{Action: "triage.describe", Input: in{"text": swollenCalf}},
		{Action: "advice.ask", Input: in{"person": anna.ID, "text": swollenCalf}},
	} {
		v := newVillage(t)
		v.openAdvice()
		forWard := v.ward("ward", 80)
		first := v.Do(anna, action.Action, action.Input)
		again := caretest.Show[screening.Resubmission](v.Site, anna, "triage.resubmission", in{"id": first.Asks, "patient": "ward"})
		second := v.Do(forWard, again.Action, again.Input)
		v.Do(anna, "triage.confirm", in{"id": first.Asks, "question": "who", "value": "yes", "choice": screening.ChoiceRefiled})
		moved := caretest.Show[triage.ConfirmPage](v.Site, forWard, "triage.question", in{"id": second.Asks})
		if moved.Person != "ward" || !strings.Contains(moved.Complaint.Text, swollenCalf) {
			t.Errorf("%s became %+v", action.Action, moved.Screening)
		}
		if rows := caretest.Show[triage.HistoryPage](v.Site, anna, "triage.mine", nil).Rows; len(rows) > 0 {
			t.Errorf("%s stays the asker's: %+v", action.Action, rows)
		}
		if got := v.opened(t); got != "" {
			t.Errorf("%s still opens %q for the asker", action.Action, got)
		}
	}
}

func TestAComplaintDoesNotMoveWithoutTheErrand(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	v.Register("ward", care.Person{Name: "ward", Sex: "1", Birth: "1950-01-01"}, care.ConsentBasic, care.ConsentHealth)
	forWard := v.MayActFor(anna.ID, "ward", care.ErrandResults)
	first := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": swollenCalf})
	again := caretest.Show[screening.Resubmission](v.Site, anna, "triage.resubmission", in{"id": first.Asks, "patient": "ward"})
	v.Refused("not-asked", forWard, again.Action, again.Input)
	if v.opened(t) == "" {
		t.Error("the asker's open question calls nobody")
	}
}
