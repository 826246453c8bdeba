package appointment

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason: "rebook",
		Label:  "联系改约",
		For:    []care.Role{care.Scheduler},
		Paths:  []string{"/appointment/displaced"},
		Within: 24 * time.Hour,
	},
	{
		Reason:        "doubled",
		Label:         "重复预约",
		For:           []care.Role{care.Scheduler},
		Paths:         []string{"/appointment/mine/{id}"},
		Within:        24 * time.Hour,
		ClosesAtDeath: true,
		ClosedByHand:  true,
	},
}
