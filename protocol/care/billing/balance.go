package billing

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Balance divides what was charged by who bears it. All amounts are net of refunds and reversals. For an order or an
// account, Charged equals Sum.
type Balance struct {
	Charged    care.Fen `json:"charged,omitzero"`
	Fund       care.Fen `json:"fund,omitzero"`     // the pooled fund's share of a settlement that stands
	Personal   care.Fen `json:"personal,omitzero"` // the personal account's
	Borne      care.Fen `json:"borne,omitzero"`    // the institution's
	Terminal   care.Fen `json:"terminal,omitzero"`
	Cash       care.Fen `json:"cash,omitzero"`
	QR         care.Fen `json:"qr,omitzero"`
	Online     care.Fen `json:"online,omitzero"` // without what the provider is refunding
	WrittenOff care.Fen `json:"writtenOff,omitzero"`
	Awaiting   care.Fen `json:"awaiting,omitzero"`  // unpaid, and the county is going to claim it
	Unclaimed  care.Fen `json:"unclaimed,omitzero"` // unpaid and meant for the insurer, but unconfirmed or refused
	Owed       care.Fen `json:"owed,omitzero"`      // by the patient
	ToRefund   care.Fen `json:"toRefund,omitzero"`  // of Terminal, Cash and QR: a counter has to hand it back
	Colleague  care.Fen `json:"colleague,omitzero"` // in a till: debts that a colleague settled; negative in that one's till
}

type payerShare struct {
	label string
	fen   *care.Fen
}

func (b *Balance) shares() []payerShare {
	return []payerShare{
		{"现金（元）", &b.Cash},
		{"收款码（元）", &b.QR},
		{"医保统筹（元）", &b.Fund},
		{"医保个人账户（元）", &b.Personal},
		{"医疗机构承担（元）", &b.Borne},
		{"医保终端（元）", &b.Terminal},
		{"线上或别处缴费（元）", &b.Online},
		{"待医保结算（元）", &b.Awaiting},
		{"医保未确认或未通过（元）", &b.Unclaimed},
		{"同事间代收代退（元）", &b.Colleague},
		{"未缴（元）", &b.Owed},
		{"已核销（元）", &b.WrittenOff},
		{"待退（元）", &b.ToRefund},
	}
}

// Plus adds two balances.
func (b Balance) Plus(o Balance) Balance { return b.add(o, 1) }

func (b Balance) add(o Balance, sign care.Fen) Balance {
	b.Charged += sign * o.Charged
	others := o.shares()
	for i, share := range b.shares() {
		*share.fen += sign * *others[i].fen
	}
	return b
}

// Sum adds up the payers' shares.
func (b Balance) Sum() care.Fen {
	paid := b.Fund + b.Personal + b.Terminal + b.Cash + b.QR + b.Online - b.ToRefund
	return paid + b.Borne + b.WrittenOff + b.Awaiting + b.Unclaimed + b.Owed + b.Colleague
}

// Rows lists the shares that are not zero.
func (b Balance) Rows() (out []screen.SummaryRow) {
	for _, share := range b.shares() {
		if *share.fen != 0 {
			out = append(out, screen.SummaryRow{Key: share.label, Value: share.fen.Signed()})
		}
	}
	return out
}

// Move counts money that crossed a counter. Other methods change nothing.
func (b *Balance) Move(m PayMethod, fen care.Fen) {
	switch m {
	case PayCash:
		b.Cash += fen
	case PayQR:
		b.QR += fen
	case PayTerminal:
		b.Terminal += fen
	}
}

// Held is what is left of a payment or write-off after its refunds, including those under way.
func (v *Invoice) Held(p *Payment) care.Fen {
	held := p.Received()
	if p.Method == PayWriteOff {
		held = p.Fen
	}
	for i := range v.Refunds {
		if r := &v.Refunds[i]; r.Payment == p.Number && r.State != RefundReplaced {
			held -= r.Fen
		}
	}
	return max(held, 0)
}

// ByPayer is the balance of the order. Every page, receipt and close derives its amounts from it.
func (v *Invoice) ByPayer() Balance {
	b := Balance{WrittenOff: v.WrittenOff}
	for i := range v.Payments {
		switch p := &v.Payments[i]; {
		case p.Method.AtCounter():
			b.Move(p.Method, p.Received())
			b.ToRefund += v.Surplus[p.Number]
		case p.Method != PayInsurance && p.Method != PayWriteOff:
			b.Online += v.Held(p) - v.Surplus[p.Number]
		}
	}
	for i := range v.Refunds {
		b.Move(v.Refunds[i].Method, -v.Refunds[i].Fen)
	}
	if p := v.Settlement; p != nil {
		b.Fund, b.Personal, b.Borne = p.Fund, p.Personal, p.Borne
	}
	switch claim := v.claimState(); {
	case v.Sold && v.Disputed: // the cashier's word that it was paid by phone
		b.Online += v.Due
	case !v.Payable():
	case claim == MoneyAwaiting || claim == MoneyResettling:
		b.Awaiting = v.Due
	case claim != "":
		b.Unclaimed = v.Due
	default:
		b.Owed = v.Due
	}
	b.Charged = b.Sum()
	return b
}

// MoneyState says what is open on an order. It is empty if nothing is owed either way.
type MoneyState string

// The states.
const (
	MoneyRefund      MoneyState = "refund"
	MoneyRefused     MoneyState = "refused"
	MoneyUnconfirmed MoneyState = "unconfirmed"
	MoneyOwnShare    MoneyState = "own-share"
	MoneyOwed        MoneyState = "owed"
	MoneyResettling  MoneyState = "resettling"
	MoneyAwaiting    MoneyState = "awaiting"
	MoneyReturning   MoneyState = "returning"
)

// MoneyStep is the sentence about an order's money, for the template "ui/money-step", and the button to its page.
type MoneyStep struct {
	State  MoneyState
	Order  care.ID
	Fen    care.Fen
	Words  string // zh-CN; it has one %s if Fen is not zero
	Button string
	Waits  bool // on the insurer or a provider: staff have nothing to do
}

// moneySteps are in the order in which an account shows them.
var moneySteps = []MoneyStep{
	{State: MoneyRefund, Words: "待退 %s 元", Button: "去退款"},
	{State: MoneyRefused, Words: "医保未通过", Button: "去处理"},
	{State: MoneyUnconfirmed, Words: "待确认医保", Button: "办医保结算"},
	{State: MoneyOwnShare, Words: "待收自付 %s 元", Button: "去收款"},
	{State: MoneyOwed, Words: "欠 %s 元", Button: "去收款"},
	{State: MoneyResettling, Words: "正在重新结算", Button: "看缴费记录", Waits: true},
	{State: MoneyAwaiting, Words: "待医保结算", Button: "看缴费记录", Waits: true},
	{State: MoneyReturning, Words: "退款中", Button: "看缴费记录", Waits: true},
	{},
}

func (s MoneyState) rank() int {
	return slices.IndexFunc(moneySteps, func(step MoneyStep) bool { return step.State == s })
}

// Step is what has to happen next about the order's money.
func (v *Invoice) Step() MoneyStep {
	b, state := v.ByPayer(), v.claimState()
	var fen care.Fen
	switch {
	case b.ToRefund > 0:
		state, fen = MoneyRefund, b.ToRefund
	case state != "":
	case b.Owed > 0 && v.Insured:
		state, fen = MoneyOwnShare, b.Owed
	case b.Owed > 0:
		state, fen = MoneyOwed, b.Owed
	case v.Refunding > 0:
		state = MoneyReturning
	}
	step := moneySteps[state.rank()]
	step.Order, step.Fen = v.ID, fen
	return step
}
