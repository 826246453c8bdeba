package summary

import (
	"slices"

	"xiangyi/protocol/clinical"
)

// ofOtherAnalyte reports a result that the summary holds only while it is critical. Only its grade counts.
func ofOtherAnalyte(r *Statement) bool {
	a := clinical.FindAnalyte(r.Key)
	return a != nil && !a.IsMeasure
}

// addCritical keeps a critical result until a later sample of its analyte is filed.
func (s *Summary) addCritical(all []*Statement) {
	for _, r := range all {
		if !r.Holds() || !r.Sample.Graded.IsCritical() {
			continue
		}
		outdates := func(later *Statement) bool {
			orderUnknown := r.Sample.DayOnly && r.Sample.Day == later.Sample.Day
			return later.Key == r.Key && later.Holds() && confirmed(later) && later.At.After(r.At) && !orderUnknown
		}
		if !slices.ContainsFunc(all, outdates) {
			s.CriticalResults = append(s.CriticalResults, resultEntry(clinical.FindAnalyte(r.Key), r))
		}
	}
}

// proposeCritical takes a note's value of another analyte only if it is critical, so that an ordinary note asks nothing.
// Until it is answered it also stands among the critical results, where the checks find it.
func (s *Summary) proposeCritical(all []*Statement) {
	for _, p := range all {
		if proposal := p.Reported() && !p.Held && p.Holds(); !proposal || !p.Assessment().IsCritical() {
			continue
		}
		a := clinical.FindAnalyte(p.Key)
		filedAs := clinical.LabResult{Code: a.LOINC}.CheckedAnalyte().Key // reports keep every glucose under one key
		settles := func(r *Statement) bool {
			quoted := r.Sample.equals(p.Sample) && p.At.Sub(r.At) < quotedWithin
			return r.Key == filedAs && r.Holds() && confirmed(r) && (r.At.After(p.At) || quoted)
		}
		if slices.ContainsFunc(all, settles) {
			continue
		}
		e := resultEntry(a, p)
		s.ProposedResults = append(s.ProposedResults, e)
		e.Key = filedAs
		s.CriticalResults = append(s.CriticalResults, e)
	}
}

// equals compares the numbers as written, so that 45.0 is 45.
func (s Sample) equals(other Sample) bool {
	a, isNumber := clinical.ParseQuantity(s.Text, "")
	b, _ := clinical.ParseQuantity(other.Text, "")
	return isNumber && a == b
}
