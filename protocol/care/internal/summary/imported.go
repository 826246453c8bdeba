package summary

import "slices"

// Imported reports whether the statement comes from a list of the county's earlier system.
func (s *Statement) Imported() bool { return s.Reporter == ByImport }

// settleImports drops the imported statements of a fact that a clinician has ended. An earlier system's list is older
// than the decision, whichever of the two arrived first. A severe allergy stands until a clinician has seen it.
func (e *Entry) settleImports() {
	if !slices.ContainsFunc(e.Current, (*Statement).Imported) {
		return
	}
	ends := func(s *Statement) bool {
		return confirmed(s) && !s.Separated && slices.Contains([]Status{Refuted, Resolved, Stopped}, s.Status)
	}
	if slices.ContainsFunc(e.Statements(), ends) {
		e.Current = prefer(e.Current, func(s *Statement) bool { return !s.Imported() || s.Severe })
	}
}
