package chart

import (
	"slices"

	"xiangyi/protocol/care/internal/summary"
)

// inferReplaced orders an entry of release 0.5 or earlier by its date. Such a release ends the entries of the same
// product that it holds, so a later release's entry that still runs was not seen, and another product runs on.
func (l *takingList) inferReplaced(s *summary.Statement) {
	for _, i := range l.heads {
		earlier, t := &l.statements[i], &l.entries[i].Value
		if !supersedes(s, earlier) {
			continue
		}
		running := (t.Ended == "" || t.EndedBy != "") && t.LastDay() >= l.today
		placed := t.Statement != "" || t.Use != "" && !s.Void
		if running && (placed || t.Medicine != s.Order.Medicine) {
			continue
		}
		s.Replaces = append(slices.Clip(s.Replaces), earlier.ID)
		s.Order.LongTerm = s.Order.LongTerm || continuesLongTerm(s, earlier)
	}
}

// doubtStatedDays keeps an outside medicine in the checks that release 0.7 or earlier took as long-term despite its days.
// They may be a course or a supply, so a doctor decides once they are over.
func doubtStatedDays(s *summary.Statement, t *MedicationStatement) {
	if t.Because.IsZero() && t.Days > 0 && s.Order.LongTerm {
		s.TopUp, s.OpenEnded = true, true
	}
}
