package triage_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/triage"
	rules "xiangyi/protocol/triage"
)

const (
	cough         = "咳嗽三天"
	swollenCalf   = "一条小腿发硬发胀，粗了一圈，脚还麻" // a strong score, and "today" once its question is denied
	namedQuestion = "now:RF16:leg"
)

// doubt describes a doubtful complaint, and returns its screening and its assessment.
func (v *village) doubt(t *testing.T) (screening, assessment care.ID) {
	t.Helper()
	answer := v.Do(anna, "triage.describe", in{"text": swollenCalf})
	if answer.Asks == "" {
		t.Fatal("no question is asked")
	}
	return answer.Asks, answer.About.ID
}

// confirm answers no to every confirming question but those given.
func (v *village) confirm(id care.ID, given map[string]rules.Answer) {
	for id != "" {
		question := caretest.Show[triage.ConfirmPage](v.Site, anna, "triage.question", in{"id": id}).Question
		value := given[question]
		if value == "" {
			value = rules.No
		}
		id = v.Do(anna, "triage.confirm", in{"id": id, "question": question, "value": value}).Asks
	}
}

func (v *village) alarms(t *testing.T) (open []care.Found[care.Task]) {
	t.Helper()
	v.Look(func(r protocol.Reader) (err error) {
		open, err = care.OpenAlarms(r, anna.ID)
		return err
	})
	return open
}

func TestAConfirmedDoubtIsAnEmergency(t *testing.T) {
	v := newVillage(t)
	screening, id := v.doubt(t)
	if len(v.alarms(t)) != 0 {
		t.Fatal("a doubt alarms before it is asked about")
	}
	v.confirm(screening, map[string]rules.Answer{namedQuestion: rules.Yes})
	if p := v.page(id); p.Flag == "" || len(v.alarms(t)) != 1 {
		t.Errorf("%s, with %d alarms", p.Urgency, len(v.alarms(t)))
	}
}

func TestAConfirmedDoubleDoseInAQuestionRings(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	asked := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": "降糖药早上吃了两回"}).Asks
	v.confirm(asked, map[string]rules.Answer{"now:RF10:dose": rules.Yes})
	if got := v.opened(t); got != rules.Alarm {
		t.Errorf("the doctor gets %q", got)
	}
}

func TestADispelledDoubtLeadsToAPlaceToday(t *testing.T) {
	v := newVillage(t)
	screening, id := v.doubt(t)
	v.confirm(screening, nil)
	v.world.Advance(time.Hour)
	v.world.Chores()
	p := v.finish(id)
	if p.Urgency != rules.Urgent || len(v.alarms(t)) != 0 || len(p.Today.Places) == 0 {
		t.Fatalf("%s, %d alarms, %+v", p.Urgency, len(v.alarms(t)), p.Today)
	}
	for _, place := range p.Today.Places {
		if place.Phone == "" {
			t.Errorf("%s has no telephone", place.Name)
		}
	}
	if days := caretest.Show[appointment.Days](v.Site, anna, "appointment.days", in{"department": "c2-02"}); days.Today == nil {
		t.Error("the first slot is in three days, and the page does not say to go today")
	}
}

func TestAnUnansweredDoubtCallsTheDoctorOffline(t *testing.T) {
	v := newVillage(t)
	screeningID, _ := v.doubt(t)
	v.world.Advance(screening.ConfirmWithin - time.Second)
	v.Do(anna, "triage.confirm", in{"id": screeningID, "question": screening.WhoQuestion, "value": "no"})
	v.world.Advance(screening.ConfirmWithin - time.Second)
	if v.world.Chores(); len(v.alarms(t)) != 0 {
		t.Fatal("an answer did not renew the time")
	}
	v.world.Advance(time.Second)
	v.world.Chores()
	v.confirm(screeningID, nil) // late answers do not withdraw the task
	v.world.Chores()
	if open := v.alarms(t); len(open) != 1 || !open[0].Value.Now || open[0].Value.For != care.Doctor {
		t.Fatalf("%+v", open)
	}
	list := caretest.Show[appointment.PersonPage](v.Site, doctor, "appointment.person", in{"person": anna.ID}).Alarms
	if len(list.Rows) != 1 || !strings.Contains(list.Rows[0].Text, "小腿") {
		t.Errorf("the doctor reads %+v", list.Rows)
	}
}

func TestLeavingOrNotKnowingCallsTheDoctor(t *testing.T) {
	v := newVillage(t)
	screeningID, _ := v.doubt(t)
	v.Do(care.Machine("alarm"), screening.UnansweredAction, screening.Unanswered{Screening: screeningID, Left: true, By: "ben"})
	if len(v.alarms(t)) != 0 {
		t.Error("somebody else's leaving counts")
	}
	v.Do(care.Machine("alarm"), screening.UnansweredAction, screening.Unanswered{Screening: screeningID, Left: true, By: anna.ID})
	if len(v.alarms(t)) != 1 {
		t.Error("leaving opens no task")
	}

	v = newVillage(t)
	screeningID, _ = v.doubt(t)
	if v.confirm(screeningID, map[string]rules.Answer{namedQuestion: rules.Unsure}); len(v.alarms(t)) != 1 {
		t.Error("an unsure answer opens no task")
	}
}

func TestADoubtInARefusedFormIsKept(t *testing.T) {
	for _, sentAgain := range []bool{false, true} {
		v := newVillage(t)
		v.Do(care.Machine("alarm"), screening.DoubtAction, care.AlarmReport{Person: anna.ID, Text: swollenCalf})
		if sentAgain {
			screeningID, _ := v.doubt(t)
			v.confirm(screeningID, nil)
		}
		v.world.Advance(screening.ConfirmWithin)
		if v.world.Chores(); (len(v.alarms(t)) == 0) != sentAgain {
			t.Errorf("sent again %v: %d alarms", sentAgain, len(v.alarms(t)))
		}
	}
}
