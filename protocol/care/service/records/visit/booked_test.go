package visit_test

import (
	"regexp"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestAPatientCalledFromACountyQueueIsPresent(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	booking := appointment.Appointment{
		Person: "p1", Session: "s1", Doctor: ecgReader.ID, State: appointment.Booked, At: c.Now(), Start: c.Now(), End: c.Now().Add(day),
	}
	c.County().Seed(appointment.AppointmentKind.Ref("a1"), "p1", &booking)
	said := riskassessment.Assessment{Person: "p1", By: "p1", At: c.Now(), Complaint: "头晕三天"}
	c.County().Seed(protocol.Ref{Kind: riskassessment.KindAssessment, ID: "t1"}, "p1", &said)
	present := regexp.MustCompile(`name="rx.where"[^>]*value="here"[^>]*checked`)
	if present.MatchString(c.get(care.Portal, ecgReader, "/visit/new/p1")) {
		t.Error("a patient who is only booked counts as present")
	}

	queue := appointment.Queue{Places: []appointment.Place{{Appointment: "a1", State: appointment.InRoom}}}
	c.County().Seed(protocol.Ref{Kind: appointment.KindQueue, ID: "s1"}, "", &queue)
	page := c.get(care.Portal, ecgReader, "/visit/new/p1")
	if !present.MatchString(page) {
		t.Error("the called patient's form has no 接诊方式")
	}
	shows(t, page, "导诊时的自述", "头晕三天")
}
