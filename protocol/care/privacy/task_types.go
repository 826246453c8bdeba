package privacy

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason: "request-overdue",
		Label:  "个人信息请求逾期",
		For:    []care.Role{care.Supervisor},
		Paths:  []string{"/privacy/requests/{id}"},
		Within: 24 * time.Hour,
	},
	{
		Reason: "partner",
		Label:  "数据接收方协议",
		For:    []care.Role{care.Supervisor, care.Security},
		Paths:  []string{"/privacy/register"},
	},
	{
		Reason: "tables",
		Label:  "权限表变更",
		For:    []care.Role{care.Security},
		Paths:  []string{"/privacy/tables"},
		Within: 24 * time.Hour,
	},
}
