package prose

import (
	"strings"
	"time"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// TermWeeks is the longest that a pregnancy lasts.
const TermWeeks = 42

// Pregnancy reads the diagnoses and narrative of a note of some day. It proposes a pregnancy until its term, gives the
// status None for one that has ended, and otherwise no status.
func Pregnancy(codes, diagnoses, narrative string, day time.Time) summary.Statement {
	s := summary.Statement{Fact: summary.Pregnancy, Reporter: summary.ByProse}
	switch reading := clinical.ReadPregnancy(codes, diagnoses, narrative); reading.Pregnant {
	case clinical.Yes:
		s.Status = summary.Active
		s.Until = day.AddDate(0, 0, 7*max(TermWeeks-reading.Weeks, 2)-1).Format(time.DateOnly)
	case clinical.No:
		s.Status = summary.None
	}
	return s
}

// PregnancyPassage is the sentence of a narrative that shows a pregnancy, or else all of it.
func PregnancyPassage(narrative string) string {
	for sentence := range strings.SplitSeq(narrative, "。") {
		if clinical.ReadPregnancy("", "", sentence).Pregnant == clinical.Yes {
			return strings.TrimSpace(sentence)
		}
	}
	return narrative
}

// NewlyPregnant is a phrase such as 现孕12周 that a past history has, and the previous note's had not. Forms carry that
// field over, so the phrase counts only in the note that introduced it.
func NewlyPregnant(history, previous string) string {
	for _, c := range cut(history, "。；;，,\n") {
		phrase := clinical.PregnantNow(c.text)
		before, _, _ := strings.Cut(c.text, phrase)
		subject := before[strings.LastIndexByte(before, ' ')+1:]
		if !strings.Contains(previous, phrase) && !AboutRelative(subject) {
			return phrase
		}
	}
	return ""
}
