package screening

import "xiangyi/protocol/triage"

// A doubled dose can be told in any words, so every channel ends its questions about danger with triage.DoseQuestion,
// unless the text cannot be about a medicine. Without a suspicion, leaving that question opens nothing.

// awaitsDoseAnswer reports whether that question is still due before the result r.
func (c Complaint) awaitsDoseAnswer(r triage.Result) bool {
	if r.Task == triage.Alarm || c.last(triage.DoseQuestion) >= 0 {
		return false
	}
	return c.AskDose || triage.Default().NeedsDoseQuestion(c.Text)
}

// OnlyAsksDose reports a screening that was stored for that question alone. It says nothing about other danger signs.
func (s *Screening) OnlyAsksDose() bool {
	return !s.Complaint.Screen && s.Urgency.Rank() < triage.Urgent.Rank()
}
