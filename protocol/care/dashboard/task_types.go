package dashboard

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason: "finding",
		Label:  "质量整改",
		For:    ownerRoles,
		Paths:  []string{findingPath("{id}")},
	},
}
