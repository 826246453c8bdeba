package equipment

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:    string(UnsentLost),
		Label:     "未上传记录丢失",
		For:       []care.Role{care.Doctor},
		Paths:     []string{"/equipment/{id}"},
		Within:    3 * 24 * time.Hour,
		OpenWhile: care.RuleOfAbout(RepairKind, unsentResult),
	},
}
