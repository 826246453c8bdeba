package appointment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/triage"
)

type calledForm struct {
	Called bool
	Triage *screen.Summary
}

// visitForm stands in for the visit service's page.
func visitForm() care.Service {
	view := care.View{Name: "visit.new", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	form := func(l *care.Look, in care.AboutPerson) (p calledForm, err error) {
		l.Saw(in.Person, 1)
		p.Called, p.Triage, err = bookedQueue.InRoom(l, in.Person)
		return p, err
	}
	return care.Service{
		Name:  "visit",
		Views: []care.View{care.Show(view, form)},
		Pages: []care.Page{{Path: "/visit/new/{person}", Channels: "desk,portal", View: view.Name}},
	}
}

func TestTheCalledPatientLeadsToTheVisitWithTheirOwnWords(t *testing.T) {
	const words = "头晕三天"
	c := countyOf(t, []care.Service{setup(), Service(), visitForm(), triage.WithVoice(nil, triage.Media{})})
	session := c.office.Do(planner, "appointment.open", clinic()).About.ID
	me := resident(1)
	consent := func(given bool) {
		c.office.Seed(care.ConsentRef(me.ID, care.ConsentHealth), me.ID, &care.Consent{Person: me.ID, Purpose: care.ConsentHealth, Given: given})
	}
	consent(true)
	said := riskassessment.Assessment{Person: me.ID, By: me.ID, At: c.Now(), Complaint: words}
	c.office.Seed(protocol.Ref{Kind: riskassessment.KindAssessment, ID: "t1"}, me.ID, &said)
	id := c.office.Do(me, "appointment.book", Booking{Slot: slotAt(session, "0830")}).About.ID
	c.At(hours(8, 20))
	c.office.Do(me, "appointment.checkin", ByAppointment{id})
	form := func() calledForm {
		return caretest.Show[calledForm](c.office, doctor, "visit.new", care.AboutPerson{Person: me.ID})
	}
	if form().Called {
		t.Error("a patient who waits counts as called")
	}
	c.office.Do(here(doctor), "appointment.call", CallInput{Session: session})
	if p := form(); !p.Called || p.Triage == nil {
		t.Errorf("the called patient's form has %+v", p)
	}

	for who, want := range map[care.Actor]string{doctor: "/visit/new/p01", planner: ""} {
		queue := caretest.Show[QueuePage](c.office, who, "appointment.queue", BySession{session})
		page := caretest.Show[One](c.office, who, "appointment.one", ByAppointment{id})
		if queue.Current.Encounter != want || page.Encounter != want {
			t.Errorf("%s is led to %q and %q, want %q", who.Role, queue.Current.Encounter, page.Encounter, want)
		}
		told := queue.Current.Triage
		if shown := told != nil && told.Rows[0].Value == words; shown != (who == doctor) {
			t.Errorf("%s reads %+v", who.Role, told)
		}
	}
	consent(false)
	if rows := caretest.Show[QueuePage](c.office, doctor, "appointment.queue", BySession{session}).Current.Triage; rows != nil {
		t.Errorf("without consent the doctor reads %+v", rows)
	}
}
