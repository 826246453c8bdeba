package ending

import (
	"time"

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
	},
}
