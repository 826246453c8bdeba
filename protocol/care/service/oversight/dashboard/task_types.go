package dashboard

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:    "finding",
		Label:     "质量整改",
		For:       ownerRoles,
		Paths:     []string{findingPath("{id}")},
		OpenWhile: care.RuleOfAbout(findingKind, findingResult),
	},
}

func findingResult(_ care.ID, _ care.Task, f *finding) string {
	if f.State == stateOpen {
		return ""
	}
	return stateDone
}
