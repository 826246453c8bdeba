package payment

import (
	"regexp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

const (
	attemptValidity = 15 * time.Minute
	maxAttempts     = 20 // online attempts for one order
)

// Start is the input of payment.start.
type Start struct {
	Order   care.ID           `json:"order"`
	Shown   care.Fen          `json:"shown"` // the amount that the payer saw; only compared, never charged
	Method  billing.PayMethod `json:"method"`
	Mandate care.ID           `json:"mandate,omitempty"`
	Bridge  bool              `json:"bridge,omitzero"` // insurance: not through the national interface
}

func (b Books) start(d *care.Deed, in Start) error {
	v, err := b.payable(d, in.Order, in.Shown, in.Method)
	if err != nil {
		return err
	}
	p := billing.Payment{
		Number: billing.PaymentNumber(d, "P", d.NewID()), Order: v.ID, Person: v.Person,
		Method: in.Method, Mandate: in.Mandate, Fen: amountFor(v, in.Method), State: billing.PaymentRequested,
		OnPhone: d.Actor.Terminal == care.PhoneTerminal, Site: d.Site(), By: d.Actor.ID,
		At: d.Now(), Until: d.Now().Add(attemptValidity),
	}
	if in.Method == billing.PayInsurance && !in.Bridge {
		if p.Direct, err = goesDirect(d, d.Actor, v); err != nil {
			return err
		}
	}
	if err := needConnector(d, &p); err != nil && (p.Fen > 0 || in.Method != billing.PayInsurance) {
		return err
	}
	if in.Mandate != "" || in.Method == billing.PayCredit {
		if err := checkMandate(d, &p); err != nil {
			return err
		}
	}
	last := current(v, d.Now())
	switch {
	case p.Fen == 0 && v.AwaitsInsurance():
		return protocol.Refuse("not-claimable", "这笔费用已经在办医保结算，或者不能用医保结算")
	case p.Fen == 0:
		return protocol.Refuse("insured", "医保已经结算，剩下的请用其他方式支付")
	case last != nil && last.Method == p.Method && last.Mandate == p.Mandate && last.OnPhone == p.OnPhone &&
		last.Direct == p.Direct && usable(last, d.Now()):
		return nil
	case len(v.Payments) >= maxAttempts:
		return protocol.Refuse("too-many-attempts", "这笔费用试的次数太多了，请到卫生站交现金")
	}
	v.Payments = append(v.Payments, p)
	if d.Site() == protocol.County {
		return settle(d, v) // admits the payment and writes it
	}
	return putPayment(d, &p, v.Scopes()...)
}

// usable reports whether choosing the same method again continues an attempt. If not, the payer gets a new bank
// code, or a new QR code in place of one that never came.
func usable(p *billing.Payment, now time.Time) bool {
	stuck := p.State == billing.PaymentOpening && p.Mandate == "" && now.Sub(p.At) > 30*time.Second
	return !stuck && p.State != billing.PaymentNeedsCode
}

// payable reads an order that takes the amount shown to the payer.
func (b Books) payable(d *care.Deed, order care.ID, shown care.Fen, m billing.PayMethod) (*billing.Invoice, error) {
	v, err := b.invoiceFor(d, d.Actor, order)
	switch {
	case err != nil:
		return nil, err
	case m == billing.PayInsurance && v.Due == 0 && reclaimable(v):
		return v, nil
	case v.Paid > 0 && v.Due == 0:
		return nil, protocol.Refuse("already-paid", "这笔费用已经缴清，不用再付")
	case !v.Payable():
		return nil, protocol.Refuse("order-closed", "这笔费用已经不能在这里缴了")
	case v.Due != shown:
		return nil, protocol.Refuse("amount-changed", "应缴金额现在是 %s 元，请核对后再付", v.Due.Yuan())
	case v.Paid > 0 || v.Sold:
		return v, nil // what has begun can be finished while the item is offline
	}
	return v, care.NeedItem(d, billing.PaymentItem)
}

func needMethod(r protocol.Reader, m billing.PayMethod) error {
	s, err := care.ReadOrNone(r, SettingsKind, SettingsRef.ID)
	if err == nil && !slices.Contains(s.Methods, m) {
		err = protocol.Refuse("method-off", "这种支付方式还没有开通，请换一种")
	}
	return err
}

// amountFor is what an attempt by a method asks for now. The insurer splits the whole bill, once.
func amountFor(v *billing.Invoice, m billing.PayMethod) care.Fen {
	switch {
	case m == billing.PayInsurance && reclaimable(v):
		return v.Owed
	case !v.Payable(), m == billing.PayInsurance && (v.Insured || v.AwaitsInsurance()):
		return 0
	case m == billing.PayInsurance:
		return v.Owed
	}
	return v.Due
}

// current is the attempt that the payer should complete, or nil: the newest that is valid and asks the right amount.
func current(v *billing.Invoice, now time.Time) (newest *billing.Payment) {
	for i := range v.Payments {
		p := &v.Payments[i]
		if p.Open() && now.Before(p.Until) && p.Fen == amountFor(v, p.Method) {
			newest = p
		}
	}
	return newest
}

// Code is the input of payment.code.
type Code struct {
	Order care.ID `json:"order"`
	Code  string  `json:"code" form:"code"`
}

var bankCode = regexp.MustCompile(`^[0-9]{6}$`)

func (b Books) giveCode(d *care.Deed, in Code) error {
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	p := current(v, d.Now())
	if p == nil || p.State != billing.PaymentNeedsCode {
		return protocol.Refuse("no-code-wanted", "现在不用输入验证码，请返回重新选择支付方式").Offer(billing.OrderPath(v.ID))
	}
	if !bankCode.MatchString(in.Code) {
		return protocol.Refuse("bad-code", "请输入银行短信里的 6 位数字").OnField("code")
	}
	return instruct(d, p.Number, v.Person, in.Code)
}

func instruct(d *care.Deed, target, person care.ID, code string) error {
	if given, err := care.Exists(d, billing.PayInstructionKind.Ref(target)); given || err != nil {
		return err
	}
	return put(d, billing.PayInstructionKind, target, person, &billing.PayInstruction{Person: person, Code: code, At: d.Now()})
}

// Numbered names a payment, mandate or daily close.
type Numbered struct {
	Number care.ID `json:"number"`
}

// applyInstruction hands the payment or mandate that an Instruction concerns to the connector.
func (b Books) applyInstruction(d *care.Deed, in Numbered) error {
	p, err := care.ReadOrNone(d, billing.PaymentKind, in.Number)
	if err != nil {
		return err
	}
	if p.Direct {
		return b.applyToClaim(d, &p)
	}
	if p.State == billing.PaymentNeedsCode {
		p.State = billing.PaymentOpening
		return putPayment(d, &p)
	}
	m, err := care.ReadOrNone(d, MandateKind, in.Number)
	if err != nil || m.State != MandateActive {
		return err
	}
	m.State = MandateEnding
	return putMandate(d, &m)
}
