package taking

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:       recalled,
		Label:        "召回药品换药",
		For:          []care.Role{care.Doctor},
		Paths:        []string{"/taking/recall/{id}"},
		ClosedByHand: true,
	},
}
