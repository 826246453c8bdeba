package prescription

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

func kinds(k *safety.Checker) []care.Kind {
	return []care.Kind{
		chart.PrescriptionKind.Kind().WithSigns(signer{k}.signings()...),
		medicationrequest.ReviewKind.Kind().WithMergeHistory(rx.MergeReviews),
		rx.StopKind.Kind(),
		medicationrequest.PharmacyChoiceKind.Kind(),
		counter.ReminderKind.Kind(),
		medicationdispense.HandoutKind.Kind(),
		paper.PrintKind.Kind(),
		rx.RightKind.Kind().WithMergeHistory(rx.MergeRights),
	}
}
