package audit

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:    "bulk",
		Label:     "批量调阅审批",
		For:       []care.Role{care.Supervisor, care.Security},
		Paths:     []string{"/audit/bulk"},
		Within:    3 * 24 * time.Hour,
		OpenWhile: care.RuleOfAbout(care.BulkKind, bulkResult),
	},
}

func bulkResult(_ care.ID, _ care.Task, b *care.Bulk) string {
	if b.State == care.BulkAsked {
		return ""
	}
	return string(b.State)
}
