package referral

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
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
		OpenWhile:     care.TaskRule{Reads: handover.DecisionKinds(KindProgress, KindRemark), Result: taskResult},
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
	p, _, err := care.Read(r, ProgressKind, t.About.ID)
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
	case p.State == Returned:
		return p.summaryResult(r, t)
	}
	return "", nil
}

// summaryResult waits for a follow-up, and for a decision on each medicine of the 回转小结.
func (p *Progress) summaryResult(r protocol.Reader, t care.Task) (string, error) {
	remarks, err := care.All(care.Unmasked(r), RemarkKind, p.remarks())
	if err != nil {
		return "", err
	}
	s, _, err := care.Read(care.Unmasked(r), SummaryKind, p.ID)
	if err != nil {
		return "", err
	}
	// Without lines, only the remark's own action knows that its author had seen the summary.
	followsUp := func(f care.Found[Remark]) bool {
		return f.Value.Note != "" || len(s.Lines) > 0 && !f.Value.At.Before(t.Opened)
	}
	if !slices.ContainsFunc(remarks, followsUp) {
		return "", nil
	}
	undecided, err := p.undecided(r)
	if err != nil {
		return "", err
	}
	if undecided {
		return "", nil
	}
	return "followed-up", nil
}

func (p *Progress) undecided(r protocol.Reader) (bool, error) {
	return handover.Undecided(r, p.Person, SummaryKind.Ref(p.ID))
}
