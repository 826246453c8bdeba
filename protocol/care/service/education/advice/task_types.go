package advice

import (
	"time"

	"xiangyi/protocol"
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
		OpenWhile:   care.TaskRule{Reads: []protocol.Kind{KindInquiry}, Result: inquiryResult},
	},
}

// inquiryResult waits for a doctor's reply.
func inquiryResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	q, _, err := care.Read(care.Unmasked(r), InquiryKind, t.About.ID)
	if q.Reply == "" {
		return "", err
	}
	return "handled", err
}
