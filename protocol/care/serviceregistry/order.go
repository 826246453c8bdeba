package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/order"
)

// orders connects the order service to reports, departments and teleconsultations.
func orders() care.Service {
	return order.Service(order.Ports{
		ReportKind:   diagnosticreport.KindReport,
		HandledKind:  report.KindHandled,
		ReviewReason: report.TaskReview,
		Review:       report.ReviewForOrder,
		MayFollow:    consult.MayOrder,
		Link:         consult.LinkOrder,
		Result: func(r protocol.Reader, id care.ID, number string) (order.Result, error) {
			result, err := report.ForOrder(r, id, number)
			return order.Result(result), err
		},
		Department: func(r protocol.Reader, id care.ID) (string, error) {
			d, err := care.ReadOrNone(r, care.DepartmentKind, id)
			return d.Name, err
		},
	})
}
