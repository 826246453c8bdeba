package audit

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason: "bulk",
		Label:  "批量调阅审批",
		For:    []care.Role{care.Supervisor, care.Security},
		Paths:  []string{"/audit/bulk"},
		Within: 3 * 24 * time.Hour,
	},
}
