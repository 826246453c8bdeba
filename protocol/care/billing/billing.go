package billing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// Billable is the Contribution that makes a service's records payable. The service only says what a record costs now;
// the payment service collects that amount and refunds whatever exceeds it. The service's actions need no payment
// code, so a cancellation from a station that knows nothing of payment is refunded too.
type Billable struct {
	Kind protocol.Kind // of the records that cost money
	// Charge prices one record. The error is protocol.ErrNotFound if this site does not have it.
	Charge func(r protocol.Reader, id care.ID) (Charge, error)
	// Recent lists a person's records that may still be unpaid.
	Recent func(r protocol.Reader, person care.ID) ([]care.ID, error)
	// Affects names the record whose charge a write to ref may have changed, or "". Nil: only writes to Kind count.
	Affects func(r protocol.Reader, ref protocol.Ref) (care.ID, error)
}

func (Billable) IsContribution() {}

// Charge is what a record costs as things stand.
type Charge struct {
	About     protocol.Ref // the record that names the order; a successor names its predecessor to keep the payment
	Person    care.ID
	Payee     care.ID      // organisation; may be unknown
	Title     string       // zh-CN; finance staff see it, so it names no diagnosis, department or medicine
	Path      string       // the resident's page of the record
	Errand    care.Errand  // what a proxy must be entrusted with
	Items     []ChargeItem // disclosed to the insurer only
	At        time.Time
	Until     time.Time       // it cannot be paid from then on; zero: no deadline
	Review    time.Time       // when time alone changes this charge; zero: never
	Sites     []protocol.Site // stations beside the person's own that need to see the payments
	Cancelled bool            // nothing is owed, and every payment is refunded
	Closed    bool            // no further payment is taken
	Delivered bool            // the person received the service
	Disputed  bool            // the records do not say whether it is owed: finance staff decide
	Sold      bool            // it went over a counter, so it is collected also while PaymentItem is offline
	Visit     care.ID         // the note with the doctor and the diagnoses; may be unknown

	WhyClosed   string // zh-CN, optional: what the payer does instead; it names no diagnosis or medicine
	PatientName string // only at a station that may lack the person's record

	// Shares is what each site still charges, if several sold on this order. The empty site stands for those not listed.
	Shares map[protocol.Site]care.Fen

	// Set by AddSale.
	Sales      []care.ID
	SoldAt     protocol.Site
	ForInsurer bool     // the resident chose insurance at the counter
	Offset     care.Fen // the sum of Sale.Offset
	Discount   care.Fen // the share of Sale.Discount that falls on what is still charged
	Prepaid    care.Fen // what the counters found paid when they sold
	WhyLowered string   // zh-CN: why the station took the medicines off the last sale; may be empty
}

// ChargeItem is one line of a Charge.
type ChargeItem struct {
	Code, Name string
	Quantity   int
	Fen        care.Fen // of the whole line

	Type            LineType // may be unknown
	Pieces, PerPack int      // of a split pack: the quantity is Quantity + Pieces/PerPack
}

// Total is the price.
func (c *Charge) Total() (sum care.Fen) {
	for _, item := range c.Items {
		sum += item.Fen
	}
	return sum
}

// PaymentItem is the catalogue item that switches payment on. Refunds continue while it is offline.
const PaymentItem = "payment"

// Order is the county's account of a Charge, opened with the first attempt to pay. Only the county writes it. It
// lists its payments and refunds so that a refund is decided on records read by name, never on a stale scan.
type Order struct {
	Person   care.ID       `json:"person"`
	Number   string        `json:"number"` // on the receipt
	Title    string        `json:"title"`
	Fen      care.Fen      `json:"fen"`             // the price when it was last settled
	Waived   care.Fen      `json:"waived,omitzero"` // taken off the price by finance staff
	Reason   string        `json:"reason,omitempty"`
	Payments []care.ID     `json:"payments,omitempty"`
	Refunds  []care.ID     `json:"refunds,omitempty"`
	At       time.Time     `json:"at"`
	Review   time.Time     `json:"review,omitzero"` // when to settle it again
	Rest     protocol.Rest `json:",unknown"`
}

var (
	OrderKind = care.Declare[Order](KindOrder, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	AllOrders      = OrderKind.Index(protocol.Index{Name: "all", Time: "at"})
	OrdersByNumber = OrderKind.Index(protocol.Index{Name: "number", Fields: []string{"number"}})
	OrdersByReview = OrderKind.Index(protocol.Index{Name: "review", Time: "review"})
)

// PaymentNumber derives a number for receipts and providers. It is keyed, so outsiders cannot guess one.
func PaymentNumber(r protocol.Reader, prefix string, from care.ID) care.ID {
	digest := seal.Sum([]byte(prefix), []byte(from))
	return care.ID(prefix + care.PaperCode(seal.Sum([]byte(r.PersonID("payment", digest.String())))))
}

// PayMethod is a way to pay.
type PayMethod string

// The methods. All but cash go through a provider.
const (
	PayCash      PayMethod = "cash"
	PayWeChat    PayMethod = "wechat"
	PayAlipay    PayMethod = "alipay"
	PayUnionPay  PayMethod = "unionpay"
	PayInsurance PayMethod = "insurance"
	PayECNY      PayMethod = "ecny"
	PayCredit    PayMethod = "credit"
)

// Methods by which money changes hands outside the system. A cashier records them, like cash.
const (
	PayQR       PayMethod = "qr"       // the place's own payment code
	PayTerminal PayMethod = "terminal" // the insurer's own terminal
)

// PayWriteOff gives up a debt. It brings no money, and covers only what every other payment leaves.
const PayWriteOff PayMethod = "write-off"

// AtCounter reports whether a cashier takes and returns the money, and no provider is involved.
func (m PayMethod) AtCounter() bool { return m == PayCash || m == PayQR || m == PayTerminal }

// PaymentState is the progress of one attempt to pay.
type PaymentState string

// The states. Only PaymentPaid is final: money can still arrive for a closed attempt.
const (
	PaymentRequested PaymentState = "requested" // the county has not checked it yet
	PaymentOpening   PaymentState = "opening"   // the provider may or may not know it
	PaymentNeedsCode PaymentState = "code"      // waits for the code that the bank sent the cardholder
	PaymentPending   PaymentState = "pending"   // waits for the payer
	PaymentClosing   PaymentState = "closing"   // unwanted, but the provider has not confirmed its end
	PaymentClosed    PaymentState = "closed"
	PaymentPaid      PaymentState = "paid"
)

// Payment is one attempt to pay an order. Any site creates one; only the county changes it. ID: Number.
type Payment struct {
	Number    care.ID       `json:"number"`
	Order     care.ID       `json:"order"`
	Person    care.ID       `json:"person"`
	Method    PayMethod     `json:"method"`
	Fen       care.Fen      `json:"fen"`               // insurance: the whole bill
	Fund      care.Fen      `json:"fund,omitzero"`     // insurance: pooled fund, an estimate until it is paid
	Personal  care.Fen      `json:"personal,omitzero"` // insurance: personal account, likewise
	State     PaymentState  `json:"state"`
	Cause     string        `json:"cause,omitempty"` // why it was closed
	Active    bool          `json:"active,omitzero"` // indexed: the connector has work with it
	OnPhone   bool          `json:"onPhone,omitzero"`
	URL       string        `json:"url,omitempty"`     // where the payer confirms
	Mandate   care.ID       `json:"mandate,omitempty"` // bound card or credit line
	Reference string        `json:"reference,omitempty"`
	Site      protocol.Site `json:"site"`
	By        care.ID       `json:"by"`
	Shift     care.ID       `json:"shift,omitempty"` // cash: Till.Shift
	At        time.Time     `json:"at"`
	Until     time.Time     `json:"until,omitzero"`
	Settled   time.Time     `json:"settled,omitzero"` // when the money moved, by the provider's clock

	// WithSale marks a counter's payment that was taken with a sale on a prescription's own order. See
	// Invoice.soldApart.
	WithSale bool `json:"withSale,omitzero"`

	Discount bool `json:"discount,omitzero"` // of a write-off: it lowers every line's price, and is not for a debt

	// Insurance only.
	Borne     care.Fen `json:"borne,omitzero"`     // by the institution: nobody pays it
	Unmapped  care.Fen `json:"unmapped,omitzero"`  // of the own share: lines without a national code
	Direct    bool     `json:"direct,omitzero"`    // through the national interface, not the bridge
	Confirmed bool     `json:"confirmed,omitzero"` // the payer has accepted the estimate
	Standing  bool     `json:"standing,omitzero"`  // authorised beforehand, so it needs no confirmation and has no Until
	Detail    string   `json:"detail,omitempty"`   // why it was declined, for staff; also a write-off's reason

	EstimateOf care.ID `json:"estimateOf,omitempty"` // the visit of an EstimateRequest; such a payment is never settled

	Rest protocol.Rest `json:",unknown"`
}

var (
	PaymentKind = care.Declare[Payment](KindPayment, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Finance})
	PaymentsByPerson  = PaymentKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	PaymentsByOrder   = PaymentKind.Index(protocol.Index{Name: "order", Fields: []string{"order"}, Time: "at"})
	PaymentsByActive  = PaymentKind.Index(protocol.Index{Name: "active", Fields: []string{"method", "active"}, Time: "at"})
	PaymentsBySettled = PaymentKind.Index(protocol.Index{Name: "settled", Fields: []string{"method"}, Time: "settled"})
	PaymentsByShift   = PaymentKind.Index(protocol.Index{Name: "shift", Fields: []string{"shift"}, Time: "at"})
	PaymentsByMethod  = PaymentKind.Index(protocol.Index{Name: "method", Fields: []string{"method"}, Time: "at"})
)

// OwnShare is what an insurance payment leaves to the patient.
func (p *Payment) OwnShare() care.Fen { return p.Fen - p.Fund - p.Personal - p.Borne }

// Open reports whether the payer is still expected to complete it.
func (p *Payment) Open() bool {
	return p.State != PaymentPaid && p.State != PaymentClosed && p.State != PaymentClosing
}

// Received is the money that the payment brought in.
func (p *Payment) Received() care.Fen {
	switch {
	case p.State != PaymentPaid, p.Method == PayWriteOff:
		return 0
	case p.Method == PayInsurance:
		return p.Fund + p.Personal
	}
	return p.Fen
}

// RefundState is the progress of a refund.
type RefundState string

// The states. Each but RefundReplaced reserves the amount, so that it is never refunded twice.
const (
	RefundPending  RefundState = "pending"
	RefundDone     RefundState = "done"
	RefundRefused  RefundState = "refused"  // the provider did not accept it; the same number can be sent again
	RefundFailed   RefundState = "failed"   // accepted, then failed for good; a retry needs a new number
	RefundAbnormal RefundState = "abnormal" // the money left and did not arrive
	RefundReplaced RefundState = "replaced" // failed, and finance staff asked for a new one
	RefundManual   RefundState = "manual"   // finance staff repaid it outside the system
)

// Refund returns part or all of one payment: the way it came, or by another of the counter's methods. ID: Number.
type Refund struct {
	Number  care.ID       `json:"number"`
	Order   care.ID       `json:"order"`
	Payment care.ID       `json:"payment"`
	Person  care.ID       `json:"person"`
	Method  PayMethod     `json:"method"`
	Fen     care.Fen      `json:"fen"`
	State   RefundState   `json:"state"`
	Active  bool          `json:"active,omitzero"`
	By      care.ID       `json:"by"`
	Shift   care.ID       `json:"shift,omitempty"`
	At      time.Time     `json:"at"`
	Settled time.Time     `json:"settled,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	RefundKind = care.Declare[Refund](KindRefund, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	RefundsByOrder   = RefundKind.Index(protocol.Index{Name: "order", Fields: []string{"order"}, Time: "at"})
	RefundsByActive  = RefundKind.Index(protocol.Index{Name: "active", Fields: []string{"method", "active"}, Time: "at"})
	RefundsBySettled = RefundKind.Index(protocol.Index{Name: "settled", Fields: []string{"method"}, Time: "settled"})
	RefundsByShift   = RefundKind.Index(protocol.Index{Name: "shift", Fields: []string{"shift"}, Time: "at"})
)
