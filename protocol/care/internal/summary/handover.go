package summary

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical/diagnosis"
)

// PastHistory words the conditions for somebody without the chart: the problem list but for self-limiting illnesses,
// then the rest of the past history. It keeps a past history's own clause, which often says since when.
func (s *Summary) PastHistory() string {
	chronic, other := s.Problems()
	other = slices.DeleteFunc(other, func(e Entry) bool { return e.course() == diagnosis.Acute })
	var words []string
	for i, e := range slices.Concat(chronic, other, s.Conditions) {
		text := prefer(e.Holding(), func(c *Statement) bool { return c.History })[0].Passage
		if listed := i < len(chronic)+len(other); listed {
			text = withDiagnosis(text, &e)
		} else if slices.ContainsFunc(words, func(w string) bool { return strings.Contains(w, text) }) {
			continue
		}
		if text != "" {
			words = append(words, text)
		}
	}
	return strings.Join(words, "；")
}

// withDiagnosis adds a diagnosis that may say more than the past history, such as a stage.
func withDiagnosis(past string, e *Entry) string {
	if past == "" || strings.Contains(past, e.Name) {
		return cmp.Or(past, e.Name)
	}
	return e.Name + "（" + past + "）"
}

// InErrorAt reports whether a doctor has marked what a record said of the entry as a mistake.
func (e *Entry) InErrorAt(source protocol.ID) bool {
	return slices.ContainsFunc(e.earlier, func(s *Statement) bool {
		if s.Source.ID != source {
			return false
		}
		if s.Status == InError { // the record's own mark outlasts a later decision about the entry
			return true
		}
		by := e.Successor(s.ID)
		return by != nil && by.Status == InError
	})
}
