package consult_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

func TestQueueKeyDoesNotCloseACaseWithAnOpenAlarm(t *testing.T) {
	f := setUp(t)
	id := f.active()
	alarm := care.Task{
		Reason: care.AlarmReason, For: care.Doctor, Site: "v01", Person: patient.ID, About: consultation.CaseKind.Ref(id),
		Now: true, State: "open", Opened: f.Now(), Raised: f.Now(),
	}
	f.county.Seed(protocol.Ref{Kind: care.KindTask, ID: "alarm"}, patient.ID, &alarm)
	byKey := conclusion(id)
	byKey["queue"] = true
	f.county.Refused("serious-alert", doctor, "consult.close", byKey)

	alarm.State = "done"
	f.county.Seed(protocol.Ref{Kind: care.KindTask, ID: "alarm"}, patient.ID, &alarm)
	f.do(f.county, doctor, "consult.close", byKey)
	f.expect(id, consultation.Closed, consultation.Completed)
}
