package record

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      "note-draft",
		Label:       "病历草稿待核对",
		For:         care.Clinicians,
		Paths:       []string{draftPath + "{id}"},
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		OpenWhile:   care.RuleOfAbout(DraftKind, draftResult),
	},
	{
		Reason:      "allergy-review",
		Label:       "过敏史待核实",
		For:         care.Clinicians,
		Paths:       []string{allergyReviewPath + "{id}"},
		Within:      3 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,

		OutlivesWithdrawal: true,
		OpenWhile:          care.RuleOfAbout(AllergyReviewKind, allergyReviewResult),
	},
	{
		Reason:     "note-protection",
		Label:      "特别保护待确认",
		For:        []care.Role{care.Doctor},
		Paths:      []string{protectionPath + "{id}"},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
		OpenWhile:  care.TaskRule{Reads: []protocol.Kind{chart.KindNoteProtection}, Result: protectionResult},
	},
	{
		Reason:    "note-review",
		Label:     "病历抽查答复",
		For:       []care.Role{care.Doctor},
		Paths:     []string{"/record/findings"},
		OpenWhile: care.RuleOfAbout(ReviewKind, answerResult),
	},
	{
		Reason:    "note-late",
		Label:     "病历抽查逾期",
		For:       []care.Role{care.Supervisor},
		Paths:     []string{"/record/quality"},
		OpenWhile: care.RuleOfAbout(ReviewKind, lateResult),
	},
}

func draftResult(_ care.ID, _ care.Task, v *Draft) string {
	if v.Closed.IsZero() {
		return ""
	}
	return "done"
}

func allergyReviewResult(_ care.ID, _ care.Task, v *AllergyReview) string {
	if !v.answered() {
		return ""
	}
	return "answered"
}

// protectionResult counts only a decision that was made since the task opened, as a later edit can need a new one.
func protectionResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	decisions, err := care.All(r, chart.NoteProtectionKind, chart.NoteProtectionsByNote.For(t.About.ID))
	if err != nil {
		return "", err
	}
	for _, decision := range decisions {
		if !decision.Value.At.Before(t.Opened) {
			return "decided", nil
		}
	}
	return "", nil
}

func answerResult(_ care.ID, _ care.Task, v *Review) string {
	if v.State != Answered {
		return ""
	}
	return "done"
}

// lateResult is empty while the review is still at the step that was late.
func lateResult(id care.ID, t care.Task, v *Review) string {
	if id == lateTask(t.About.ID, v.State) {
		return ""
	}
	return "done"
}
