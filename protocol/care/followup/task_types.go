package followup

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:        taskReferral,
		Label:         "随访转诊",
		For:           care.Clinicians,
		Paths:         []string{visitPath + "{id}"},
		Grade:         care.GradeAlarm,
		Lower:         care.AlarmIfUrgent,
		Within:        3 * 24 * time.Hour,
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
	},
}
