package payment

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// MandateState is the progress of a bound card or credit line.
type MandateState string

// The states, in the only order in which a mandate passes them.
const (
	MandateRequested MandateState = "requested"
	MandatePending   MandateState = "pending" // waits for the resident at the provider
	MandateFailed    MandateState = "failed"
	MandateActive    MandateState = "active"
	MandateEnding    MandateState = "ending" // to be unbound, or settled
	MandateDue       MandateState = "due"
	MandateOverdue   MandateState = "overdue"
	MandateEnded     MandateState = "ended"
)

var mandateProgress = []MandateState{
	MandateRequested, MandatePending, MandateFailed, MandateActive, MandateEnding, MandateDue, MandateOverdue, MandateEnded,
}

// Mandate is a bound bank card or a credit line. Any site creates one; only the county changes it. ID: Number.
type Mandate struct {
	Number care.ID           `json:"number"`
	Person care.ID           `json:"person"`
	Method billing.PayMethod `json:"method"` // billing.PayUnionPay or care.PayCredit
	State  MandateState      `json:"state"`
	Active bool              `json:"active,omitzero"` // indexed: the connector has work with it
	URL    string            `json:"url,omitempty"`   // where the resident confirms or repays
	Tail   string            `json:"tail,omitempty"`  // last four digits of the card
	Limit  care.Fen          `json:"limit,omitzero"`
	Spent  care.Fen          `json:"spent,omitzero"`
	Due    time.Time         `json:"due,omitzero"`
	At     time.Time         `json:"at"`
	Rest   protocol.Rest     `json:",unknown"`
}

var (
	MandateKind = care.Declare[Mandate](KindMandate, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Finance})
	MandatesByPerson = MandateKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	MandatesByActive = MandateKind.Index(protocol.Index{Name: "active", Fields: []string{"method", "active"}, Time: "at"})
	MandatesByMethod = MandateKind.Index(protocol.Index{Name: "method", Fields: []string{"method"}, Time: "at"})
)

// Token is the provider's handle for a mandate. It has no subject, so no station receives it. ID: the mandate's.
type Token struct {
	Token string        `json:"token,omitempty"`
	Rest  protocol.Rest `json:",unknown"`
}

var TokenKind = care.Declare[Token](KindToken, protocol.ClassSensitive, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

// MandateValidity is how long a resident has to confirm a mandate.
const MandateValidity = 30 * time.Minute

const (
	maxCards       = 3
	maxDailyBinds  = 10
	ownCredentials = 2 // the assurance that mandates need
)

// creditLimits are the limits that a resident can ask for. The lender may grant less.
var creditLimits = []care.Fen{500_00, 2000_00, 5000_00}

// Waiting reports whether the provider has yet to confirm the mandate.
func (m *Mandate) Waiting() bool { return m.State == MandateRequested || m.State == MandatePending }

func (m *Mandate) over() bool { return m.State == MandateFailed || m.State == MandateEnded }

func putMandate(d *care.Deed, m *Mandate) error {
	m.Active = !m.over() && (m.State != MandateActive || m.Method == billing.PayCredit)
	return care.Put(d, MandateKind, m.Number, m)
}

// mandatesOf lists a person's mandates, newest first, with the wishes to end them that the county has yet to apply.
func mandatesOf(r protocol.Reader, person care.ID, method billing.PayMethod) (out []Mandate, err error) {
	found, err := care.All(r, MandateKind, MandatesByPerson.For(person).NewestFirst())
	for _, f := range found {
		m := f.Value
		if m.Method != method {
			continue
		}
		ending, err := care.Exists(r, billing.PayInstructionKind.Ref(m.Number))
		if err != nil {
			return nil, err
		}
		if ending && m.State == MandateActive {
			m.State = MandateEnding
		}
		out = append(out, m)
	}
	return out, err
}

// Bind is the input of payment.bind.
type Bind struct {
	Method billing.PayMethod `json:"method"`
	Limit  care.Fen          `json:"limit,omitzero"`
}

func bind(d *care.Deed, in Bind) error {
	credit := in.Method == billing.PayCredit && slices.Contains(creditLimits, in.Limit)
	if !credit && (in.Method != billing.PayUnionPay || in.Limit != 0) {
		return protocol.Refuse("method-off", "这种支付方式还没有开通，请换一种")
	}
	if err := mayBind(d, care.Self(d.Actor), in.Method); err != nil {
		return err
	}
	return putMandate(d, &Mandate{
		Number: billing.PaymentNumber(d, "M", d.NewID()), Person: care.Self(d.Actor),
		Method: in.Method, State: MandateRequested, Limit: in.Limit, At: d.Now(),
	})
}

func mayBind(r protocol.Reader, person care.ID, method billing.PayMethod) error {
	all, err := mandatesOf(r, person, method)
	if err := cmp.Or(err, care.NeedItem(r, billing.PaymentItem), needMethod(r, method)); err != nil {
		return err
	}
	if len(all) >= maxDailyBinds && r.Now().Sub(all[maxDailyBinds-1].At) < 24*time.Hour {
		return protocol.Refuse("too-many-attempts", "今天申请的次数太多了，请明天再试")
	}
	all = slices.DeleteFunc(all, func(m Mandate) bool { return m.over() })
	switch {
	case len(all) > 0 && all[0].Waiting():
		return protocol.Refuse("mandate-waiting", "上一次申请还在等您确认")
	case len(all) > 0 && method == billing.PayCredit:
		return protocol.Refuse("credit-open", "还清这一笔以后，才能再申请额度")
	case len(all) >= maxCards:
		return protocol.Refuse("too-many-cards", "最多绑定 3 张卡，请先解绑一张")
	}
	return nil
}

func endMandate(d *care.Deed, in Numbered) error {
	m, err := find(d, MandateKind, in.Number)
	if err != nil {
		return err
	}
	if err := d.Own(m.Person); err != nil {
		return err
	}
	if m.State != MandateActive {
		return noMandate()
	}
	return instruct(d, m.Number, m.Person, "")
}

func noMandate() error {
	return protocol.Refuse("no-mandate", "这张卡或这笔额度现在不能用")
}

// mayDebit refuses all but the person and their guardian, signed in with credentials of their own.
func mayDebit(r protocol.Reader, who care.Actor) error {
	if who.Role != care.Resident || who.Assurance < ownCredentials {
		return noMandate()
	}
	if ward := care.Self(who); ward != who.ID {
		return care.MayActFor(r, who.ID, ward, care.ErrandWhole)
	}
	return nil
}

func checkMandate(d *care.Deed, p *billing.Payment) error {
	all, err := mandatesOf(d, p.Person, p.Method)
	if err := cmp.Or(err, mayDebit(d, d.Actor)); err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(m Mandate) bool { return m.Number == p.Mandate && m.State == MandateActive })
	switch {
	case i < 0:
		return noMandate()
	case p.Method == billing.PayCredit && all[i].Spent+p.Fen > all[i].Limit:
		return protocol.Refuse("credit-limit", "信用额度不够，请换一种支付方式")
	}
	return nil
}

// useCredit moves a credit line's balance. The write also makes the connector fetch the lender's own figure.
func useCredit(d *care.Deed, p *billing.Payment, fen care.Fen) error {
	if p.Method != billing.PayCredit {
		return nil
	}
	m, err := care.ReadOrNone(d, MandateKind, p.Mandate)
	if err != nil || !m.Active {
		return err
	}
	m.Spent = max(m.Spent+fen, 0)
	return putMandate(d, &m)
}

// MandateResult is what a provider says about a mandate.
type MandateResult struct {
	Number care.ID           `json:"number"`
	Method billing.PayMethod `json:"method"`
	State  MandateState      `json:"state"`
	URL    string            `json:"url,omitempty"`
	Token  string            `json:"token,omitempty"`
	Tail   string            `json:"tail,omitempty"`
	Limit  care.Fen          `json:"limit,omitzero"`
	Spent  care.Fen          `json:"spent,omitzero"`
	Due    time.Time         `json:"due,omitzero"`
}

// News is as Result.News.
func (in MandateResult) News(r protocol.Reader) (*Mandate, error) {
	m, err := find(r, MandateKind, in.Number)
	_, missing := protocol.AsRefusal(err)
	switch {
	case err != nil && !missing:
		return nil, err
	case missing || m.Method != in.Method:
		return nil, unknownNumber()
	case slices.Index(mandateProgress, in.State) < slices.Index(mandateProgress, m.State),
		in.State == m.State && in.Spent == m.Spent && cmp.Or(in.Limit, m.Limit) == m.Limit && in.Due.Equal(m.Due):
		return nil, nil
	}
	return &m, nil
}

func recordMandate(d *care.Deed, in MandateResult) error {
	m, err := in.News(d)
	if m == nil {
		return err
	}
	entered := m.State != in.State
	m.State, m.URL, m.Spent, m.Due, m.Limit = in.State, in.URL, in.Spent, in.Due, cmp.Or(in.Limit, m.Limit)
	m.Tail = cmp.Or(in.Tail[max(len(in.Tail)-4, 0):], m.Tail)
	if err := putMandate(d, m); err != nil || !entered {
		return err
	}
	switch m.State {
	case MandateActive:
		return care.Put(d, TokenKind, m.Number, &Token{Token: in.Token})
	case MandateEnded:
		return care.Put(d, TokenKind, m.Number, &Token{})
	case MandateOverdue:
		to := recipient{person: m.Person, path: "/payment/credit"}
		return tell(d, to, MandateKind.Ref(m.Number), "credit-overdue", "您的信用就医账单已经逾期，请尽快还款。")
	}
	return nil
}
