package summary

import (
	"cmp"

	"xiangyi/protocol/clinical"
)

// Hold makes the statement of an item that waits for a person to file it. Such a statement can only add caution, so it
// is a report that replaces nothing. ok is false if it would reassure: a denial, a refutation, a resolved condition or
// the answer to a recheck. A stop is kept, since a reported stop only questions a medicine and leaves it in the checks.
func Hold(s Statement, by Reporter) (held Statement, ok bool) {
	s.Held, s.Reporter = true, cmp.Or(s.Reporter, by)
	s.Replaces, s.Undoes = nil, ""
	switch s.Fact {
	case Recheck:
		return s, false
	case Result:
		if a := clinical.FindAnalyte(s.Key); a != nil {
			s.Name = a.Label
		}
		if ofOtherAnalyte(&s) {
			return s, s.Sample.Graded.IsCritical()
		}
		return s, s.Holds() || s.Status == Unknown
	case Medicine:
		return s, s.Holds() || s.Status == Stopped
	case Allergy:
		return s, s.Holds() && s.Key != ""
	}
	return s, s.Holds()
}

// OnlyHeld reports whether nothing but held items supports the entry. No decision can be made about it in the summary:
// a person files or returns the item.
func (e *Entry) OnlyHeld() bool {
	holding := e.Holding()
	return len(holding) > 0 && len(filter(holding, filed)) == 0
}

func filed(s *Statement) bool { return !s.Held }
