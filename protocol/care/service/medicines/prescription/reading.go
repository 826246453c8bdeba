package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// LineReading is what has become of a line. Every export is a format of it.
type LineReading = rx.LineReading

// Quantity is an amount of a LineReading.
type Quantity = rx.Quantity

// ReadingKinds are the kinds of record that can change a reading. Affected says whose.
var ReadingKinds = rx.ReadingKinds

// Affected names the prescription whose reading a write can change; empty if there is none. With others, it can also
// change the other prescriptions of the write's subject.
func Affected(w *protocol.Write) (id care.ID, others bool) {
	return rx.Affected(w)
}

// Withheld reports whether special protection keeps a prescription and its dispensing out of every export. That includes
// a visit that was corrected to a protected diagnosis after signing. It is false if the prescription is not there.
func Withheld(r protocol.Reader, id care.ID) (bool, error) {
	announced, err := disclosure.ProtectionAnnounced(care.Unmasked(r), chart.PrescriptionKind.Ref(id))
	if err != nil {
		return false, err
	}
	if announced {
		return true, nil
	}
	return rx.Withheld(r, id)
}

// Reading is a prescription as it is now.
type Reading struct {
	rx.Case
	Readings []LineReading
	Status   string // as staff pages show it, in zh-CN
}

// Read reads a prescription with what has become of it. It refuses one that is not there.
func Read(r protocol.Reader, id care.ID) (Reading, error) {
	c, err := rx.Read(r, id)
	if err != nil {
		return Reading{}, err
	}
	f, err := rx.ReadSupply(r, &c)
	if err != nil {
		return Reading{}, err
	}
	code, err := f.ReadCode(r)
	return Reading{Case: c, Readings: f.Readings(), Status: code.Mark().Text}, err
}

// The stock of an organisation, and an entry of its ledger.
type (
	Pharmacy   = stock.Pharmacy
	LedgerLine = stock.LedgerLine
)

// FindPharmacy reads the pharmacy of an organisation.
func FindPharmacy(r protocol.Reader, organisation care.ID) (Pharmacy, error) {
	return stock.FindPharmacy(r, organisation)
}

// ReadRevision reads the lines of given revisions of a prescription and its steps. All else is as it is now.
func ReadRevision(r protocol.Reader, id care.ID, p *chart.Prescription, review *medicationrequest.Review, stop *Stop) ([]LineReading, error) {
	return rx.ReadRevision(r, id, p, review, stop)
}

// ReadHandout gives Dispensed, Returned and Net of one hand-out, line by line. One that was taken back has none.
func ReadHandout(r protocol.Reader, id care.ID, h *medicationdispense.Handout) ([]LineReading, error) {
	return rx.ReadHandout(r, id, h)
}

// Issued returns the visit that a changed record belongs to, and the visit's prescriptions that count as prescribing:
// those handed out, and those signed and neither cancelled nor sent back. A line that was stopped before any of it
// went out is left out, as is a prescription of only such lines. The visit is empty for an unrelated record.
func Issued(r protocol.Reader, changed protocol.Ref) (visit care.ID, issued []chart.Prescription, err error) {
	return rx.Issued(r, changed)
}

// AcceptedAlerts tells when an order's prescription was approved, and how many serious findings like f its reason then
// covered for that medicine. The time is zero if this site holds no approval.
func AcceptedAlerts(r protocol.Reader, order summary.Order, f *chart.Finding) (approved protocol.HLC, covered int, _ error) {
	return safety.AcceptedAlerts(r, order, f)
}
