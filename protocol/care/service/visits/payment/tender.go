package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// TenderInput is the input of payment.tender. Paid to Reason are the fields of a billing.Tender.
type TenderInput struct {
	Order      care.ID  `json:"order"`
	Shown      care.Fen `json:"shown"` // what the page said was due, either way; only compared
	Refund     bool     `json:"refund,omitzero"`
	AllDebts   bool     `json:"allDebts,omitzero"` // Shown and Amount are of all that the order's patient owes at this station
	Paid       string   `json:"paid"`
	Amount     string   `json:"amount,omitempty"`
	Settlement string   `json:"settlement,omitempty"`
	Reason     string   `json:"reason,omitempty"`

	// The resident's share of a terminal settlement, as at the checkout. The insurer's share is the rest of what is due.
	Copay   string `json:"copay,omitempty"`
	CopayQR bool   `json:"copayQR,omitzero"`
}

// Check implements care.Checked. Enter in the field of a rarer method presses the first button, which must not book cash.
func (in TenderInput) Check() error {
	switch {
	case in.Copay != "" && in.Paid != billing.SoldTerminal:
		return protocol.Refuse("method-unclear", "请点“医保终端已结算”，或先清空自付金额").OnField("copay")
	case in.Paid != billing.SoldCash && in.Paid != billing.SoldQR:
	case in.Reason != "":
		return protocol.Refuse("method-unclear", "核销请点“核销欠款”；收款请先清空核销原因").OnField("reason")
	case in.Settlement != "":
		return protocol.Refuse("method-unclear", "请点“医保终端已结算”，或先清空结算单号").OnField("settlement")
	}
	return nil
}

func (b Books) tender(d *care.Deed, in TenderInput) error {
	if collects := in.AllDebts || !in.Refund; collects {
		if err := b.needRegisteredName(d, in.Order); err != nil {
			return err
		}
	}
	if in.AllDebts {
		return b.collectDebts(d, in)
	}
	t := billing.Tender{Paid: in.Paid, Amount: in.Amount, Settlement: in.Settlement, Reason: in.Reason}
	if !in.Refund {
		v, err := b.payable(d, in.Order, in.Shown, billing.PayCash)
		if err != nil {
			return err
		}
		if in.Paid == billing.SoldTerminal {
			return atCounter(d, v, func() error { return v.CollectWithCopay(d, t, in.Copay, in.CopayQR) })
		}
		return atCounter(d, v, func() error { return v.Collect(d, t) })
	}
	v, err := b.refundable(d, in.Order)
	if err != nil {
		return err
	}
	if in.Shown == 0 || in.Shown != v.SurplusAt(d.Site()) {
		return nothingToReturn()
	}
	return atCounter(d, v, func() error { return v.Refund(d, t) })
}

// needRegisteredName is for collecting, since the action is in care.DespiteContestedName for its refunds.
func (b Books) needRegisteredName(d *care.Deed, order care.ID) error {
	v, err := b.invoiceFor(d, d.Actor, order)
	if err != nil {
		return err
	}
	return care.NeedRegisteredName(d, v.Person)
}

// atCounter makes a cashier's entry, with what follows from it for their close and for the order.
func atCounter(d *care.Deed, v *billing.Invoice, enter func() error) error {
	if err := v.Track(d); err != nil {
		return err
	}
	if err := enter(); err != nil {
		return err
	}
	if err := v.Post(d, d.Actor.ID); err != nil {
		return err
	}
	return settle(d, v)
}

// refundable refuses an order that may have expired only by a wrong clock.
func (b Books) refundable(d *care.Deed, order care.ID) (*billing.Invoice, error) {
	v, err := b.invoiceFor(d, d.Actor, order)
	if err != nil {
		return nil, err
	}
	if v.Expired && d.Clock().Suspect {
		return nil, protocol.Refuse("clock-suspect", "本站的时钟需要核对，核对好再退这笔现金")
	}
	return v, nil
}

func nothingToReturn() error {
	return protocol.Refuse("nothing-to-return", "应退金额有变化，或者已经退过，请重新核对")
}

// Cash is the input of payment.cash, a tender of all that is due in cash.
type Cash struct {
	Order care.ID  `json:"order"`
	Shown care.Fen `json:"shown"`
}

func (b Books) takeCash(d *care.Deed, in Cash) error {
	return b.tender(d, TenderInput{Order: in.Order, Shown: in.Shown, Paid: billing.SoldCash})
}

// CashBack is the input of payment.return-cash, which reverses one entry or its surplus.
type CashBack struct {
	Order   care.ID  `json:"order"`
	Payment care.ID  `json:"payment"`
	Shown   care.Fen `json:"shown"`
	Void    bool     `json:"void,omitzero"` // the entry was a mistake, and the order is to be unpaid again
}

func (b Books) returnCash(d *care.Deed, in CashBack) error {
	v, err := b.refundable(d, in.Order)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(v.Payments, func(p billing.Payment) bool { return p.Number == in.Payment })
	if i < 0 || !enteredAt(&v.Payments[i], d.Site()) {
		return protocol.Refuse("cash-elsewhere", "现金要到交钱的地方退")
	}
	fen := v.Surplus[in.Payment]
	if in.Void {
		if fen, err = voidable(d, d.Actor, v, &v.Payments[i]); err != nil {
			return err
		}
	}
	if fen == 0 || fen != in.Shown {
		return nothingToReturn()
	}
	return atCounter(d, v, func() error { return v.ReturnCash(d, in.Payment, fen) })
}

func enteredAt(p *billing.Payment, site protocol.Site) bool {
	return p.Site == site && (p.Method.AtCounter() || p.Method == billing.PayWriteOff)
}

// voidable is the amount of an entry that may be taken back: money until its cashier's close, and a write-off at any
// time, since the patient may come to pay after all.
func voidable(r protocol.Reader, who care.Actor, v *billing.Invoice, p *billing.Payment) (care.Fen, error) {
	till, err := care.ReadOrNone(r, billing.TillKind, billing.TillRef(r.Site(), who.ID).ID)
	if err != nil {
		return 0, err
	}
	inTime := till.Shift == p.Shift || p.Method == billing.PayWriteOff
	if !inTime || !enteredAt(p, r.Site()) || refundsOf(v, p.Number) > 0 {
		return 0, nil
	}
	return p.Fen, nil
}

// writeOffRest gives up what an order is still owed.
func (b Books) writeOffRest(d *care.Deed, order care.ID, reason string) error {
	v, err := b.Invoice(d, order)
	if err != nil {
		return err
	}
	if !v.Payable() {
		return nil
	}
	return b.tender(d, TenderInput{Order: order, Shown: v.Due, Paid: string(billing.PayWriteOff), Reason: reason})
}
