package counter

import (
	"fmt"
	"hash/crc32"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// pricing is the input of the draft's quote, without what makes treatments and materials due.
func (b *draft) pricing() *quote.Input {
	in := &quote.Input{VisitFee: b.fee, FeeByHand: b.feeByHand, Credit: b.credit}
	if b.next == nil {
		return in
	}
	in.Prepaid = b.next.prepaid()
	for _, part := range b.next.portions {
		in.Medicines = append(in.Medicines, quote.Medicine{Product: *rx.ProductOf(&part.LineBalance.PrescriptionLine), Handed: part.Handed, Proposed: part.proposed})
	}
	return in
}

// proposal is the quote for the proposed medicines and the visit fee.
func (b *draft) proposal() quote.Quote {
	in := b.pricing()
	return in.Quote(quote.Choices{Pieces: in.ProposedPieces()})
}

// total is what the form's field "shown" has.
func (b *draft) total() care.Fen { return b.proposal().Due }

// visitFee is the line of the visit fee, if that is open.
func (b *draft) visitFee() []billing.BillLine { return b.proposal().Others }

// proposalSum changes with the medicines that can go out, and when the visit fee opens. An estimate's lines alone do not
// tell a quantity that the cashier lowered from one that a review or a skin test has raised since.
func (b *draft) proposalSum() uint32 {
	text := fmt.Append(nil, b.fee != nil)
	if b.next != nil && b.next.waiting() == nil {
		text = fmt.Append(text, b.next.right.Prescription, b.pricing().ProposedPieces())
	}
	return crc32.ChecksumIEEE(text)
}

// quoteInput is pricing with the visit's doses, skin tests, ordered items and earlier sales.
func (b *draft) quoteInput() *quote.Input {
	in := b.pricing()
	if b.note == "" {
		return in
	}
	b.addFeeSources(in)
	p := b.next
	replaces := p != nil && p.replacesFree && p.waiting() == nil && p.advance == nil && b.fee == nil
	in.Free = replaces && len(in.Propose(in.ProposedPieces())) == 0
	return in
}

// replacesFree reports whether a prescription's last hand-out was free, and was taken back as wrong.
func replacesFree(r protocol.Reader, sales []billing.NetSale, prescription care.ID) (bool, error) {
	for _, s := range slices.Backward(sales) {
		if s.Prescription != prescription {
			continue
		}
		if s.Paid != billing.SoldFree {
			break
		}
		h, err := handoutOf(r, &s.Sale)
		return !h.Back.IsZero(), err
	}
	return false, nil
}

// choices reads a form's entries.
func (b *draft) choices(in *Slip) (c quote.Choices, err error) {
	c.WaiveFee = in.Waive
	if c.Rows, err = b.rows(in); err != nil {
		return c, err
	}
	switch {
	case b.next == nil || in.Only:
	case b.cashier:
		c.Pieces = b.pricing().ProposedPieces()
	default:
		c.Pieces, err = b.next.quantities(in)
	}
	return c, err
}

func (b *draft) rows(in *Slip) (out []quote.Row, _ error) {
	if len(in.Extra) > maxExtras {
		return nil, protocol.Refuse("extras-many", "一次最多加 10 项治疗和材料").OnField("extra")
	}
	for i, code := range in.Extra {
		if code == "" {
			continue
		}
		p := b.entered[code]
		n, given, ok := forms.CountAt(in.Count, i)
		switch {
		case p.Code == "" || p.Stopped || b.note == "":
			return nil, protocol.Refuse("price-missing", "本站的收费标准里没有这一项").OnField("extra")
		case !ok || n > administration.MaxCount:
			return nil, protocol.Refuse("count-wrong", "%s：数量请写 1 到 999", p.Name).OnField("count")
		case given && n == 0: // a route fee whose doses all stay behind
			continue
		}
		out = append(out, quote.Row{Price: p, Count: max(n, 1)})
	}
	return out, nil
}

// excessFees refuses more of a fee than the medicines that go out make due.
func excessFees(q *quote.Quote) error {
	var errs []error
	for _, due := range q.Excess {
		errs = append(errs, protocol.Refuse("fee-doses", "%s：按实发的药，数量最多是 %d", due.Price.Name, due.Count).OnField("extra"))
	}
	return care.JoinRefusals(errs...)
}
