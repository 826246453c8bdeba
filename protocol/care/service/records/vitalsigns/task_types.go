package vitalsigns

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      TaskAlarm,
		Label:       "测量危急值",
		For:         []care.Role{care.Doctor},
		Paths:       []string{"/exam/reading/{id}"},
		Grade:       care.GradeAlarm,
		OpensChart:  true,
		FollowsMove: true,

		OpenWhile: care.TaskRule{
			Reads: []protocol.Kind{observation.KindObservation, KindHeld}, Result: alarmResult, EndsAlarms: true,
		},
		ClosedBy:               []protocol.ActionName{"exam.attend"},
		ClosedByUrgentReferral: true,
	},
	{
		Reason: TaskAssign,
		Label:  "读数待认人",
		For:    []care.Role{care.Doctor},
		Paths:  []string{"/exam/unassigned/{id}"},
		Grade:  care.GradeAlarm,
		Lower:  care.AlarmIfUrgent,
		Within: 24 * time.Hour,

		OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindHeld}, About: sharedAlarmOf, Result: assignResult, EndsAlarms: true},
	},
	{
		Reason:      TaskReview,
		Label:       "读数待复核",
		For:         []care.Role{care.Doctor},
		Paths:       []string{"/exam/reading/{id}"},
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		OpenWhile:   care.TaskRule{Reads: []protocol.Kind{observation.KindObservation}, Result: reviewResult},
		ClosedBy:    []protocol.ActionName{"exam.attend"},
	},
}
