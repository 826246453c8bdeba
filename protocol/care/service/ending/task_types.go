package ending

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      TaskReason,
		Label:       "业务交接",
		For:         successors,
		Paths:       []string{care.AnyPage},
		Within:      7 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		ClosedBy:    []protocol.ActionName{"ending.acknowledge", "ending.restore", care.SettleAction},
	},
}
