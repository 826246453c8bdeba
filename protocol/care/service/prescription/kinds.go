package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/prescription/internal/counter"
	"xiangyi/protocol/care/service/prescription/internal/paper"
	"xiangyi/protocol/care/service/prescription/internal/rx"
	"xiangyi/protocol/care/service/prescription/internal/safety"
	"xiangyi/protocol/internal/merge"
)

func kinds(k *safety.Checker) []care.Kind {
	spec := func(k protocol.Kind) protocol.KindSpec {
		return protocol.KindSpec{Kind: k, Class: protocol.ClassHealth, Retention: protocol.RetainClinical}
	}
	return []care.Kind{
		chart.PrescriptionKind.WithSigns(signer{k}.signings()...),
		medicationrequest.ReviewKind.WithMergeHistory(rx.MergeReviews),
		{Record: Stop{}, KindSpec: spec(KindStop), Merge: merge.Earliest("at"), Decider: care.Doctor},
		medicationrequest.ChoiceKind,
		{Record: counter.Reminder{}, KindSpec: spec(counter.KindReminder), Decider: care.Doctor},
		medicationdispense.HandoutKind,
		{Record: Print{}, KindSpec: protocol.KindSpec{Kind: KindPrint, Class: protocol.ClassPersonal, Retention: protocol.RetainOperational}, Merge: paper.MorePrints, Decider: care.Doctor},
		{Record: Right{}, KindSpec: protocol.KindSpec{Kind: KindRight, Class: protocol.ClassInternal, Retention: protocol.RetainClinical, Custody: true,
			Indexes: []protocol.Index{{Name: "holder", Fields: []string{"holder", "used"}, Time: "until"}}},
			MergeHistory: rx.MergeRights, Decider: care.Pharmacist},
	}
}
