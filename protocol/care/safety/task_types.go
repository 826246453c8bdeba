package safety

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason: "safety",
		Label:  "安全事件与投诉",
		For:    care.Roles(ownerRoles, care.Security),
		Paths:  []string{"/safety", "/safety/matter/{id}", "/safety/plans"},
	},
	{
		Reason: "leak",
		Label:  "泄露事件当面告知",
		For:    []care.Role{care.Doctor},
		Paths:  []string{"/safety/visits"},
		Within: 3 * 24 * time.Hour,
	},
}
