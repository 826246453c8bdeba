package counter

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// SaleReturn is the input of prescription.return-sale. Packs and Pieces go by the sale's lines; where both are empty,
// the scanned codes give the quantity.
type SaleReturn struct {
	Sale    care.ID  `json:"sale"`
	Seen    int      `json:"seen,omitzero"` // the earlier returns that the page showed, so that two tabs return once
	Packs   []string `json:"packs,omitempty" form:"int"`
	Pieces  []string `json:"pieces,omitempty" form:"int"`
	Codes   string   `json:"codes,omitempty"`
	Discard bool     `json:"discard,omitzero"`
	Why     string   `json:"why"`

	Doses   string `json:"doses,omitempty" form:"int"` // 剂 of a formula
	NoGoods bool   `json:"noGoods,omitzero"`           // money only: the patient keeps the medicine
	Amount  string `json:"amount,omitempty"`           // yuan handed back now; empty: all
	Paid    string `json:"paid,omitempty"`             // how the money goes back; empty: the way it came

	Batch []string `json:"batch,omitempty"` // "line:batch" that came back, of lines that were sold from several

	All         bool `json:"all,omitzero"`         // all that can come back, in place of any quantities
	DoseFees    bool `json:"doseFees,omitzero"`    // also refund the fees of the doses that the returned medicines were for
	Undispensed bool `json:"undispensed,omitzero"` // all medicines of an advance, in place of any quantities

	// Prepaid medicines have their fees in a second sale. With WithFees the return covers that one too, and these are its
	// Packs, Seen and Amount.
	WithFees   bool     `json:"withFees,omitzero"`
	Fees       []string `json:"fees,omitempty" form:"int"`
	FeesSeen   int      `json:"feesSeen,omitzero"`
	FeesAmount string   `json:"feesAmount,omitempty"`
}

const nothingReturned protocol.Code = "nothing-returned"

// Check implements care.Checked.
func (in SaleReturn) Check() error { return forms.Reason{Why: in.Why}.Check() }

func notSoldHere() error {
	return protocol.Refuse("not-here", "这次发药不在本站，请到发药的地方收回")
}

func findSale(r protocol.Reader, id care.ID) (billing.NetSale, error) {
	if !id.Valid() {
		return billing.NetSale{}, notSoldHere()
	}
	s, err := billing.ReadSale(r, id)
	if errors.Is(err, protocol.ErrNotFound) || s.Of != "" {
		return s, notSoldHere()
	}
	return s, err
}

// saleFor reads a sale that the user's own place made. Finance staff in the county read any.
func saleFor(r protocol.Reader, who care.Actor, id care.ID) (billing.NetSale, error) {
	s, err := findSale(r, id)
	if err != nil {
		return s, err
	}
	switch {
	case who.Role == care.Finance && r.Site() == protocol.County:
		return s, nil
	case who.Role == care.Finance || s.Site != r.Site():
		return s, notSoldHere()
	case s.Site != protocol.County:
		return s, nil
	}
	own, err := stock.Employer(r, who.ID)
	if err != nil {
		return s, err
	}
	if own != s.Place {
		return s, notSoldHere()
	}
	return s, nil
}

// moneyOnly reports whether somebody refunds without goods, and reads no medicine's name.
func moneyOnly(who care.Actor) bool { return who.Role == care.Finance || who.Role == care.Cashier }

func returnSale() care.Action {
	a := forms.ClinicalAction(rx.ActReturnSale, "退药退费", billing.Cashiers...)
	a.Lane = protocol.Administrative
	return care.Do(a, func(d *care.Deed, in SaleReturn) error {
		if in.Undispensed {
			return refundAdvance(d, in.Sale)
		}
		parts, b, err := in.plan(d, d.Actor)
		if err != nil {
			return err
		}
		for _, part := range parts {
			if err := part.book(d, strings.TrimSpace(in.Why)); err != nil {
				return err
			}
		}
		if in.NoGoods {
			return nil
		}
		if err := b.EndPlans(d); err != nil {
			return err
		}
		if in.Discard {
			return nil
		}
		first := parts[0] // a second one has only fees
		return stock.Pharmacy{ID: first.sale.Place, Site: first.sale.Site}.Restock(d, first.lines)
	})
}

// returnPart is what a return takes off one sale.
type returnPart struct {
	sale        *billing.NetSale
	form        *SaleReturn
	lines       []billing.BillLine
	amountField string
}

// plan checks and prices a return, for its preview and its booking. The balance includes what comes back.
func (in *SaleReturn) plan(r protocol.Reader, who care.Actor) ([]*returnPart, *rx.Balance, error) {
	s, err := saleFor(r, who, in.Sale)
	if err != nil {
		return nil, nil, err
	}
	if in.Seen != len(s.Returns) {
		return nil, nil, saleChanged()
	}
	h, err := handoutOf(r, &s.Sale)
	if err != nil {
		return nil, nil, err
	}
	in.NoGoods = in.NoGoods || s.Advance
	if moneyOnly(who) {
		in.NoGoods, in.WithFees = true, false // goods come back only over the counter that sold them
		anonymise(&s, who)
	}
	if h.Shipment != "" && !in.NoGoods {
		return nil, nil, protocol.Refuse("shipped", "寄出的药请在配送进度里记录退回").Offer("/prescription/shipment/" + string(h.Shipment))
	}
	b, err := rx.HandoutBalance(r, &h, s.Handout)
	if err != nil {
		return nil, nil, err
	}
	if in.All {
		if err := in.fillAll(r, who, &s); err != nil {
			return nil, nil, err
		}
	}
	if err := in.weighFormula(&s, b); err != nil {
		return nil, nil, err
	}
	parts, err := in.parts(r, &s)
	if err != nil {
		return nil, nil, err
	}
	if s.Advance && slices.ContainsFunc(parts[0].lines, isMedicine) {
		return nil, nil, protocol.Refuse("not-dispensed", "这些药还没有发，请点“未发的药全部退费”；只退一部分的，请药师发药时少发").OnField("packs")
	}
	priceByDoses(b, &s, parts[0].lines)
	if !in.NoGoods {
		if err := b.NeedInHand(s.Handout, parts[0].lines); err != nil {
			return nil, nil, err
		}
		b.AddReturn(s.Handout, parts[0].lines, r.Now())
	}
	if in.DoseFees && !in.NoGoods {
		doses, err := readDoseFees(r, b, &s.Sale)
		if err != nil {
			return nil, nil, err
		}
		for _, part := range parts {
			part.addDoseFees(doses)
		}
	}
	return slices.DeleteFunc(parts, func(p *returnPart) bool { return p.lines == nil }), b, nil
}

func saleChanged() error {
	return protocol.Refuse("sale-changed", "这笔收费刚刚退过，请重新核对")
}

// parts gives the lines that the user entered: of the sale, then of its fees' sale.
func (in *SaleReturn) parts(r protocol.Reader, s *billing.NetSale) ([]*returnPart, error) {
	parts := []*returnPart{{sale: s, form: in, amountField: "amount"}}
	fees, err := feeSaleOf(r, s)
	if err != nil {
		return nil, err
	}
	if in.WithFees && fees != nil {
		if in.FeesSeen != len(fees.Returns) {
			return nil, saleChanged()
		}
		form := &SaleReturn{Packs: in.Fees, Amount: in.FeesAmount, Paid: in.Paid, NoGoods: in.NoGoods}
		parts = append(parts, &returnPart{sale: fees, form: form, amountField: "feesAmount"})
	}
	for _, part := range parts {
		if part.lines, err = part.form.lines(r, stock.Pharmacy{ID: s.Place, Site: s.Site}, part.sale); err != nil {
			return nil, err
		}
	}
	if !slices.ContainsFunc(parts, func(p *returnPart) bool { return p.lines != nil }) {
		return nil, protocol.Refuse(nothingReturned, "请写要退的数量，或扫要退的药").OnField("packs")
	}
	return parts, nil
}

func (p *returnPart) book(d *care.Deed, why string) error {
	if d.Actor.Role == care.Finance {
		return requestRefund(d, p.sale, p.lines, why)
	}
	if err := p.needOwnMoney(d); err != nil {
		return err
	}
	tender, err := p.tender(d)
	if err != nil {
		return err
	}
	p.sale.NoGoods = p.form.NoGoods
	err = billing.Return(d, p.sale, p.lines, why, tender)
	if refusal, refused := protocol.AsRefusal(err); refused && refusal.Field == "amount" {
		return refusal.OnField(p.amountField)
	}
	return err
}

// partOf prices some of what is left of a line, so that rounded parts add up to the whole.
func partOf(left billing.BillLine, packs, pieces int) billing.BillLine {
	perPack := max(left.PerPack, 1)
	if packs*perPack+pieces != left.Quantity*perPack+left.Pieces {
		left.Fen = min(left.Cost(packs, pieces), left.Fen)
	}
	left.Quantity, left.Pieces = packs, pieces
	left.Lots, left.Codes = nil, nil
	return left
}

func handoutOf(r protocol.Reader, s *billing.Sale) (medicationdispense.Handout, error) {
	if s.Handout == "" {
		return medicationdispense.Handout{}, nil
	}
	return care.ReadOrNone(r, medicationdispense.HandoutKind, s.Handout)
}

// prescribed reports whether a line came from the sale's hand-out.
func prescribed(s *billing.NetSale, l *billing.BillLine) bool {
	return s.Handout != "" && strings.HasPrefix(l.Key, string(s.Handout)+".")
}
