package compliance

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason: "compliance",
		Label:  "年度合规审计",
		For:    []care.Role{care.Supervisor},
		Paths:  []string{"/compliance"},
	},
}
