package advice

import (
	"time"

	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      "advice",
		Label:       "健康咨询转医生",
		For:         care.Clinicians,
		Paths:       []string{"/advice/inquiry/{id}"},
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
	},
}
