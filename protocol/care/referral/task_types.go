package referral

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:        "referral",
		Label:         "转诊跟进",
		For:           []care.Role{care.Doctor, care.Scheduler},
		Paths:         []string{sheetPath + "{id}"},
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
		OpenWhile:     care.TaskRule{Reads: []protocol.Kind{KindProgress}, Result: taskResult},
		ClosedBy:      []protocol.ActionName{"referral.remark"}, // a remark does not say which news its author had seen
	},
}

// Stored tasks are told apart by these words, since their IDs are minted.
const (
	wordsUnanswered = "医院尚未答复转诊，请电话联系"
	wordsSummary    = "收到回转小结，请随访并记录"
	wordsAllergies  = "转诊后过敏史有变动，请告知接收科室并记录"
	wordsStayed     = "紧急转诊已撤回，它处置的危急值不再有人跟进。请复查并记录"
)

// taskResult closes the tasks that wait for the hospital's answer, and the station's when their news is out of date.
func taskResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	p, _, err := care.Read[Progress](r, t.About)
	if err != nil {
		return "", err
	}
	awaitsAnswer := t.For == care.Scheduler || t.Words == wordsUnanswered
	switch {
	case awaitsAnswer && p.State != Sent,
		t.Words == wordsAllergies && !p.open(),
		p.State == Withdrawn && t.Words != wordsStayed,
		p.State == Returned && t.Words != wordsSummary:
		return string(p.State), nil
	}
	return "", nil
}
