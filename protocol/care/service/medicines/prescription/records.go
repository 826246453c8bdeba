package prescription

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// The kinds of a prescription and of its steps.
const (
	KindStop    = rx.KindStop
	KindRight   = rx.KindRight
	KindOffline = rx.KindOffline
)

// Their records, and the parts of those.
type (
	Stop         = rx.Stop
	Right        = rx.Right
	OfflineIssue = rx.OfflineIssue
)

// The values of chart.PrescriptionTerms.Where.
const (
	Here   = rx.Here
	Online = rx.Online
)

// FeeOf is the price of a prescription as it is signed.
func FeeOf(p *chart.Prescription) care.Fen { return rx.FeeOf(p) }

// LineFee is the price of one of its lines.
func LineFee(l *chart.PrescriptionLine) care.Fen { return rx.LineFee(l) }
