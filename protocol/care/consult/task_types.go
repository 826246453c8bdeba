package consult

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason: "consult-late",
		Label:  "问诊结束后的留言",
		For:    []care.Role{care.CountyDoctor},
		Paths:  []string{"/consult/case/{id}"},
		Within: 24 * time.Hour,
	},
	{
		Reason:     taskRetracted,
		Label:      "问诊资料作废",
		For:        []care.Role{care.CountyDoctor},
		Paths:      []string{"/consult/case/{id}"},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
	},
	{
		Reason:        "teleconsult",
		Label:         "会诊安排与跟进",
		For:           []care.Role{care.Doctor, care.Scheduler},
		Paths:         []string{"/consult/case/{id}", "/consult/minutes/{id}", "/consult/schedule/{id}"},
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
	},
}
