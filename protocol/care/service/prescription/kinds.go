package prescription

import (
	"bytes"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/prescription/internal/counter"
	"xiangyi/protocol/care/service/prescription/internal/paper"
	"xiangyi/protocol/care/service/prescription/internal/rx"
	"xiangyi/protocol/care/service/prescription/internal/safety"
	"xiangyi/protocol/internal/merge"
)

// lastWord is for a person who chose a place at two kiosks: what they said last counts. Who may hand out is another record's.
func lastWord(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Choice
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if y.At.After(x.At) || y.At.Equal(x.At) && bytes.Compare(a, b) > 0 {
		return b, true
	}
	return a, true
}

func kinds(k *safety.Checker) []care.Kind {
	spec := func(k protocol.Kind, by ...protocol.Index) protocol.KindSpec {
		return protocol.KindSpec{Kind: k, Class: protocol.ClassHealth, Retention: protocol.RetainClinical, Indexes: by}
	}
	person := protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"}
	by := protocol.Index{Name: "by", Fields: []string{"by"}, Time: "at"}
	reviewer := protocol.Index{Name: "reviewer", Fields: []string{"reviewer"}, Time: "at"}
	all := protocol.Index{Name: "all", Time: "at"}
	route := protocol.Index{Name: "route", Fields: []string{"lines[].route"}, Time: "at", Prefix: true}
	medicine := protocol.Index{Name: "medicine", Fields: []string{"place", "lines[].medicine"}, Time: "at"}
	// Reviews and rights settle by their MergeHistory. A person decides between two edits of a prescription.
	return []care.Kind{
		{Record: Prescription{}, KindSpec: spec(Kind, person, by, all, route), Decider: care.Doctor, Signs: signer{k}.signings()},
		{Record: Review{}, MergeHistory: rx.MergeReviews, Edits: care.MergeRules{Whole: true},
			KindSpec: spec(KindReview, person, protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"}, protocol.Index{Name: "by", Fields: []string{"by", "state"}, Time: "at"}, all, reviewer), Decider: care.Pharmacist},
		{Record: Stop{}, KindSpec: spec(KindStop), Merge: merge.Earliest("at"), Decider: care.Doctor},
		{Record: Choice{}, KindSpec: spec(KindChoice), Merge: lastWord, Decider: care.Doctor},
		{Record: counter.Reminder{}, KindSpec: spec(counter.KindReminder), Decider: care.Doctor},
		{Record: Handout{}, Edits: care.MergeRules{Whole: true}, Merge: counter.MergeMovedHandouts,
			KindSpec: spec(KindHandout, person, all, by, medicine), Decider: care.Pharmacist},
		{Record: Print{}, KindSpec: protocol.KindSpec{Kind: KindPrint, Class: protocol.ClassPersonal, Retention: protocol.RetainOperational}, Merge: paper.MorePrints, Decider: care.Doctor},
		{Record: Right{}, KindSpec: protocol.KindSpec{Kind: KindRight, Class: protocol.ClassInternal, Retention: protocol.RetainClinical, Custody: true,
			Indexes: []protocol.Index{{Name: "holder", Fields: []string{"holder", "used"}, Time: "until"}}},
			MergeHistory: rx.MergeRights, Decider: care.Pharmacist},
	}
}
