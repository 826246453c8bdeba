package compliance

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:    "compliance",
		Label:     "年度合规审计",
		For:       []care.Role{care.Supervisor},
		Paths:     []string{"/compliance"},
		OpenWhile: care.RuleOfAbout(AuditsKind, auditResult),
	},
}

// auditResult goes by the day on which the next audit is due, which a filed one moves.
func auditResult(id care.ID, _ care.Task, a *Audits) string {
	if id == dueTask(a.due()) {
		return ""
	}
	return "done"
}
