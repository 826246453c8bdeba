package ending

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const handoverPeriod = 7 * 24 * time.Hour

var taskTypes = care.TaskTypeList{
	transferTask,
	{
		Reason:      TaskReason,
		Label:       "业务交接",
		For:         successors,
		Paths:       []string{care.AnyPage},
		Within:      handoverPeriod,
		OpensChart:  true,
		FollowsMove: true,
		ClosedBy:    []protocol.ActionName{"ending.acknowledge", "ending.restore", care.SettleAction},
	},
}
