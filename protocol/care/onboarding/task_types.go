package onboarding

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason: "onboarding",
		Label:  "新站点审批",
		For:    []care.Role{care.Security, care.Supervisor, care.Scheduler},
		Paths:  []string{Path + "/{id}"},
	},
}
