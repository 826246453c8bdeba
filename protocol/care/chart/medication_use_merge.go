package chart

import (
	"cmp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

var takingEdits = care.MergeRules{Together: [][]string{
	{"medicine", "name", "dose", "doseMin", "amount", "route", "often", "asNeeded", "times", "cycle"},
	{"days", "from", "until", "ended", "endedBy", "planned"},
}}

// mergeTakings keeps the weightier ending. A statement or a renewal is a record of its own, so the patient summary loses
// nothing. A stop that only the entry records is left to a doctor if the other site renewed it.
var mergeTakings = merge.Decoded(func(x, y *MedicationStatement) (*MedicationStatement, bool) {
	if cmp.Or(endingWeight(x)-endingWeight(y), x.Since.Compare(y.Since)) < 0 {
		x, y = y, x
	}
	contested := x.Stopped() && y.Ended != "" && y.EndedBy == "" && y.Supplied() && !y.Stopped()
	return x, !contested
})

func endingWeight(t *MedicationStatement) int {
	switch {
	case t.Stopped():
		return 4
	case !t.Supplied():
		return 3
	case t.EndedBy != "":
		return 2
	case t.Ended != "":
		return 1
	}
	return 0
}
