package consult

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/records/consultation"
)

var taskTypes = care.TaskTypeList{
	dischargeTask,
	adviceTask,
	colleagueTask,
	{
		Reason:    "consult-late",
		Label:     "问诊结束后的留言",
		For:       []care.Role{care.CountyDoctor},
		Paths:     []string{"/consult/case/{id}"},
		Within:    24 * time.Hour,
		OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindReceipt}, About: caseOfReceipt, Result: lateResult},
	},
	{
		Reason:     taskRetracted,
		Label:      "问诊资料作废",
		For:        []care.Role{care.CountyDoctor},
		Paths:      []string{"/consult/case/{id}"},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
		ClosedBy:   []protocol.ActionName{"consult.reviewed"},
	},
	{
		Reason:        "teleconsult",
		Label:         "会诊安排与跟进",
		For:           []care.Role{care.Doctor, care.Scheduler},
		Paths:         []string{"/consult/case/{id}", "/consult/minutes/{id}", "/consult/schedule/{id}"},
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
		OpenWhile: care.TaskRule{
			Reads:  handover.DecisionKinds(consultation.KindCase, consultation.KindStop, KindSchedule, KindEntry),
			Result: teleResult,
		},
	},
}

func caseOfReceipt(r protocol.Reader, receipt protocol.Ref) ([]care.ID, error) {
	v, _, err := care.Read(r, ReceiptKind, receipt.ID)
	return []care.ID{v.Case}, err
}

// lateResult waits for the case's doctor to read the message.
func lateResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	c, err := Load(r, t.About.ID)
	if err != nil {
		return "", err
	}
	receipts, err := receiptsOf(r, c)
	if err != nil {
		return "", err
	}
	for entry, readers := range receipts {
		if lateTask(entry) == id && slices.ContainsFunc(readers, func(v *Receipt) bool { return v.By == c.Doctor }) {
			return "read", nil
		}
	}
	return "", nil
}

// teleResult keeps the result's task until the station follows up, and an arrangement's until the next one or the end.
func teleResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	c, err := Load(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if id == c.ResultTask() {
		return followUpResult(r, c)
	}
	if c.State == consultation.Closed {
		return string(c.Outcome), nil
	}
	s, _, err := care.Read(r, ScheduleKind, c.ID)
	if err != nil {
		return "", err
	}
	for earlier := range s.Version {
		if id == c.ScheduleTask(earlier) {
			return "scheduled", nil
		}
	}
	return "", nil
}

func followUpResult(r protocol.Reader, c *consultation.Case) (string, error) {
	entries, err := entriesOf(r, c)
	if err != nil {
		return "", err
	}
	if !slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return e.Value.isFollowUp() }) {
		return "", nil
	}
	awaits, err := awaitsAdoption(r, c, care.RosterOf(r))
	if err != nil {
		return "", err
	}
	if awaits {
		return "", nil
	}
	return "followed-up", nil
}

const (
	labelDeclined = "不采纳其余用药意见"
	labelOrdered  = "已开检查单"
	labelArranged = "后续安排"
)

func (e *Entry) isFollowUp() bool {
	return e.isDecision() || e.Event && (e.Label == labelOrdered || e.Label == labelArranged)
}
