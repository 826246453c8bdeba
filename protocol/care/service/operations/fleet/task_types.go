package fleet

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:   reasonPrefix + "*",
		Label:    "机器故障告警",
		For:      []care.Role{care.Operator},
		Paths:    []string{HealthPath},
		ClosedBy: []protocol.ActionName{"fleet.resolve"},
	},
	announcementTask,
	behindTask,
}
