package onboarding

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:    "onboarding",
		Label:     "新站点审批",
		For:       []care.Role{care.Security, care.Supervisor, care.Scheduler},
		Paths:     []string{Path + "/{id}"},
		OpenWhile: care.RuleOfAbout(BatchKind, stepResult),
	},
}

func stepResult(id care.ID, t care.Task, b *Batch) string {
	for _, decision := range b.Decisions {
		if id == taskID(string(t.About.ID), decision.Step) {
			return "decided"
		}
	}
	return ""
}
