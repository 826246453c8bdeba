package prescription

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
)

// The visit page's treatment section, and the inputs of its forms.
type (
	Treatment         = administration.Treatment
	OrderedTreatments = administration.OrderedTreatments
	OrderedService    = administration.OrderedService
	DoseEntry         = administration.DoseEntry
	SkinReading       = administration.SkinReading
)

// Templates call methods of these parts. deadcode misses that if it first meets their page through an alias.
var _ = []any{administration.Treatment{}, administration.TreatmentOrder{}, billing.Estimate{}, counter.TermsForm{}}

// TreatmentSection is the treatment section of a visit's page.
func TreatmentSection(l *care.Look, judge chart.CheckMedicines, person, note care.ID) (*Treatment, error) {
	return administration.TreatmentSection(l, judge, person, note)
}

// The visit page's checkout, the pages that follow it, and the inputs of their forms.
type (
	Checkout    = counter.Checkout
	CounterPage = counter.CounterPage
	SalePage    = counter.SalePage
	Slip        = counter.Slip
	OfflineSlip = counter.OfflineSlip
	SaleReturn  = counter.SaleReturn
)

// CheckoutForm builds the bill of a visit. It is nil anywhere but at the station where the visit took place.
func CheckoutForm(l *care.Look, judge chart.CheckMedicines, person, note care.ID) (*Checkout, error) {
	return counter.CheckoutForm(l, judge, person, note)
}
