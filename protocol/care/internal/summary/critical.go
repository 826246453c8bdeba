package summary

import (
	"slices"

	"xiangyi/protocol/clinical"
)

// ofOtherAnalyte reports a result that the summary holds only while it is critical. Its Sample has no Value.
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
