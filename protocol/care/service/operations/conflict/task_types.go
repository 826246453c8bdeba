package conflict

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      "conflict",
		Label:       "记录冲突",
		For:         deciders,
		Paths:       []string{"/conflict/{id}"},
		Within:      7 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		Sides:       crossingSides,

		OutlivesWithdrawal: true,
		ClosedBy:           []protocol.ActionName{"conflict.decide", "conflict.resolve"},
	},
	{
		Reason: reasonCollision,
		Label:  "记录编号重复",
		For:    []care.Role{care.Supervisor},
		Paths:  []string{"/conflict/{id}"},
		Within: 24 * time.Hour,

		OutlivesWithdrawal: true,
		ClosedBy:           []protocol.ActionName{"conflict.decide"},
	},
	{
		Reason:   reasonFork,
		Label:    "站点数据分叉",
		For:      []care.Role{care.Security, care.Doctor},
		Paths:    []string{"/conflict/{id}"},
		Within:   24 * time.Hour,
		ClosedBy: []protocol.ActionName{"conflict.decide"},
	},
}
