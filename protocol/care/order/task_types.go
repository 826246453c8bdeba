package order

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      "order",
		Label:       "检查申请跟进",
		For:         []care.Role{care.CountyDoctor, care.Doctor, care.Supervisor},
		Paths:       []string{sheetPath + "{id}", "/order/match/{id}", reconcilePath},
		Grade:       care.GradeAlarm,
		Lower:       care.AlarmIfUrgent,
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
	},
}
