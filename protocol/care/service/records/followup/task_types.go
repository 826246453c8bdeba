package followup

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:        TaskReferral,
		Label:         "随访转诊",
		For:           care.Clinicians,
		Paths:         []string{visitPath + "{id}"},
		Grade:         care.GradeAlarm,
		Lower:         care.AlarmIfUrgent,
		Within:        3 * 24 * time.Hour,
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
		OpenWhile:     care.TaskRule{Reads: []protocol.Kind{KindVisit}, Result: voidedResult, EndsAlarms: true},
		ClosedBy:      []protocol.ActionName{"followup.resolve"},
	},
}

// voidedResult ends the task of a visit that a doctor has voided with a reason.
func voidedResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	v, _, err := care.Read(care.Unmasked(r), VisitKind, t.About.ID)
	if v.Voided == "" {
		return "", err
	}
	return "已作废", err
}
