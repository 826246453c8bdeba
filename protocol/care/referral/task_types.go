package referral

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:        "referral",
		Label:         "转诊跟进",
		For:           []care.Role{care.Doctor, care.Scheduler},
		Paths:         []string{sheetPath + "{id}"},
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
	},
}
