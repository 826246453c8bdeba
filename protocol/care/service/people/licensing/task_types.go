package licensing

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:   "dossier",
		Label:    "资质证件到期",
		For:      []care.Role{care.Supervisor},
		Paths:    []string{"/dossier"},
		ClosedBy: []protocol.ActionName{"dossier.add"},
	},
}
