package counter

import (
	"fmt"
	"hash/crc32"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// Displayed is what a checkout's page showed. It is only compared, and only by displayedQuote. The server renders Shown
// and Basis, so that a page without script is guarded too; the script adds Quote.
type Displayed struct {
	Shown care.Fen `json:"shown,omitzero"`  // the total before any change in the form
	Basis string   `json:"basis,omitempty"` // the prices and prepayments behind that total
	Quote string   `json:"quote,omitempty"` // the digest of the quote for the form's present entries
}

// displayedQuote is the quote that a submitted form books, and the checkout's guard against a stale page. It refuses
// what differs from the page, since correcting that here would book a total that the cashier has not seen.
func (b *draft) displayedQuote(in *Slip) (q quote.Quote, _ error) {
	totalChanged := in.Shown != 0 && in.Shown != b.total()
	pricesChanged := in.Basis != "" && in.Basis != b.basis()
	if totalChanged || pricesChanged { // before the entries are read: they may be of other lines
		return q, b.outdatedForm(in)
	}
	choices, err := b.choices(in)
	if err != nil {
		return q, err
	}
	input := b.quoteInput()
	q = input.Quote(choices)
	quoteChanged := in.Quote != "" && in.Quote != q.Digest
	becameFree := input.Free && in.Basis != "" && !in.Only && !in.givesFree()
	if quoteChanged || becameFree {
		return q, amountChanged()
	}
	return q, nil
}

func (in *Slip) givesFree() bool {
	return in.Paid == billing.SoldFree && in.Insure != InsureLater && in.Insure != InsureOrder
}

// basis has every price behind a page's total. An equal total is not enough: a credit may have brought it to zero.
func (b *draft) basis() string {
	q := b.proposal()
	var prices []byte
	for i := range b.prices {
		prices = fmt.Appendf(prices, "%s=%d ", b.prices[i].Code, b.prices[i].Fen)
	}
	return fmt.Sprintf("%d.%d.%d.%d.%x", q.MedicineFen, b.pricing().Prepaid, q.OtherFen, b.credit, crc32.ChecksumIEEE(prices))
}

// outdatedForm refuses a form whose total or prices no longer hold, and says so if another tab has charged its lines.
func (b *draft) outdatedForm(in *Slip) error {
	soldItsLines := func(s billing.NetSale) bool {
		if b.only != "" {
			return s.Prescription == b.only
		}
		return in.Shown != 0
	}
	nothingOpen := b.next == nil && b.fee == nil
	handedOut := func(s billing.NetSale) bool { return soldItsLines(s) && s.Handout != "" }
	if nothingOpen && slices.ContainsFunc(b.visit.Account.Sales, handedOut) {
		return protocol.Refuse("amount-changed", "药已经发出，也已经收过费，请勿重复发药。请核对收费发药记录")
	}
	if nothingOpen && slices.ContainsFunc(b.visit.Account.Sales, soldItsLines) {
		return protocol.Refuse("amount-changed", "这次就诊已经收过费，这次没有重复收取。请核对缴费记录")
	}
	return amountChanged()
}

func amountChanged() error {
	return protocol.Refuse("amount-changed", "费用或收费标准刚有变化，请核对合计后再收")
}
