// Package quote works out the quantities, fees and total of an order or a checkout. It reads no record and no clock, so
// the order form, the prescription, the estimate and the booking all get the same result from the same input.
package quote

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Input is what a quote rests on, apart from the user's Choices.
type Input struct {
	Medicines []Medicine
	VisitFee  *billing.Price // nil if it is settled, or the place has none
	FeeByHand string         // the code of a visit fee that only a row charges

	Schedule Schedule
	Groups   []DoseGroup       // of Medicines; nil while they cannot go out
	Events   []Event           // the visit's earlier doses, its skin tests and its ordered items
	Sales    []billing.NetSale // of the visit so far

	DeclinedAt map[string]time.Time // by code: when an ordered unit was last marked as not done

	Prepaid care.Fen // for the medicines, on their own order
	Credit  care.Fen // left on the visit's bill by a hand-out that was taken back
	Free    bool     // the medicines replace a free hand-out that was taken back
}

// Medicine is a prescribed line with its balance, in pieces.
type Medicine struct {
	Product
	Handed   int // by earlier checkouts
	Proposed int // for this one
}

// Choices are what the user has entered.
type Choices struct {
	Pieces   []int // that go out, by medicine; nil: none
	Rows     []Row
	WaiveFee bool // the visit fee
}

// Row is a treatment or material, and how often it is charged.
type Row struct {
	Price billing.Price
	Count int
}

// Quote is the priced result.
type Quote struct {
	Medicines []billing.BillLine // one for each of Input.Medicines, also if none of it goes out
	Others    []billing.BillLine // the visit fee, then the rows. Only a proposed visit fee has a Key
	Waived    []string           // the fees that are due and in no row, as in billing.Sale
	Excess    []Row              // proposed fees whose rows count doses that stay behind, with the count that is due

	MedicineFen, OtherFen care.Fen
	Due                   care.Fen // after prepayment and credit

	// Digest changes with any quantity, any amount, and what is due.
	Digest string
}

// VisitFeeKey is the BillLine.Key of the visit fee.
const VisitFeeKey = "fee"

// ProposedPieces are the quantities that a checkout starts with.
func (in *Input) ProposedPieces() (out []int) {
	for i := range in.Medicines {
		out = append(out, in.Medicines[i].Proposed)
	}
	return out
}

// Quote prices the choices.
func (in *Input) Quote(c Choices) Quote {
	var q Quote
	for i := range in.Medicines {
		m := &in.Medicines[i]
		line := m.Line(m.Handed, at(c.Pieces, i))
		q.Medicines, q.MedicineFen = append(q.Medicines, line), q.MedicineFen+line.Fen
	}
	if in.VisitFee != nil && !c.WaiveFee {
		fee := Row{*in.VisitFee, 1}.Line()
		fee.Key, fee.Type, fee.Sources = VisitFeeKey, billing.LineVisitFee, []string{sourceVisit}
		q.Others = append(q.Others, fee)
	}
	rows, waived := in.assignSources(c)
	for i := range rows {
		if row := &rows[i]; in.FeeByHand != "" && row.Code == in.FeeByHand {
			row.Type, row.Sources = billing.LineVisitFee, []string{sourceVisit}
		}
	}
	q.Others, q.Waived, q.Excess = append(q.Others, rows...), waived, in.excess(c)
	q.OtherFen = (&billing.Sale{Lines: q.Others}).Total()
	medicines := max(q.MedicineFen-in.Prepaid, 0)
	if in.Free {
		medicines = 0
	}
	q.Due = max(medicines+q.OtherFen-in.Credit, 0)
	q.Digest = q.digest()
	return q
}

// Line prices the row.
func (r Row) Line() billing.BillLine {
	return billing.BillLine{
		Type:     r.Price.LineType(),
		Code:     r.Price.Code,
		Name:     r.Price.Name,
		Unit:     r.Price.Unit,
		Price:    r.Price.Fen,
		Quantity: r.Count,
		Fen:      r.Price.Fen * care.Fen(r.Count),
	}
}

func (q *Quote) digest() string {
	text := fmt.Appendf(nil, "%d", q.Due)
	for _, lines := range [][]billing.BillLine{q.Medicines, q.Others} {
		for i := range lines {
			l := &lines[i]
			text = fmt.Appendf(text, " %q %d %d %d", l.Code, l.Quantity, l.Pieces, l.Fen)
		}
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

func at(pieces []int, line int) int {
	if line >= len(pieces) {
		return 0
	}
	return pieces[line]
}
