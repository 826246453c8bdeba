package provider

import (
	"context"
	"net/url"
	"time"
)

// CardBinder binds bank cards. The card number is typed on the provider's page and never reaches us.
type CardBinder interface {
	// Bind returns the form that takes the payer's browser to the provider's page. It makes no call.
	Bind(ctx context.Context, b Binding) (Form, error)
	// QueryCard returns the card of a binding. Its Token is empty until the payer has finished.
	QueryCard(ctx context.Context, b Binding) (Card, error)
	// SendCode has the bank text the cardholder a code for this Trade and Token. Create takes it as SMSCode.
	SendCode(ctx context.Context, o Order) error
	// Unbind deletes a token; b numbers this request.
	Unbind(ctx context.Context, b Binding, token string) error
}

// Binding identifies a request to bind or unbind a card, or to open a credit line.
type Binding struct {
	Number    string // ours, by the rule of Trade.Number
	Created   time.Time
	ReturnURL string
}

// Form is posted by the payer's browser. The page's form-action policy must allow the origin of Action.
type Form struct {
	Action string
	Fields url.Values
}

// Card is all that is kept of a bank card.
type Card struct {
	Binding string // Binding.Number
	Token   string
	Last4   string
}

// Insurer splits a bill. Create then opens the settlement, which the insured person confirms at Checkout.URL; the
// Split of the Paid result is the binding one. Refund reverses it, only as a whole: Refund.Fen is Split.Covered.
type Insurer interface {
	// PreSettle estimates the split and moves no money.
	PreSettle(ctx context.Context, o Order) (Split, error)
}

// Split divides a trade's total, in fen.
type Split struct {
	Fund    int64 // pooled fund (统筹基金)
	Account int64 // personal account (个人账户)
	Cash    int64 // left to the patient
	Borne   int64 // by the institution (医院负担): nobody pays it
}

// Covered is the part that the insurance settlement pays.
func (s Split) Covered() int64 { return s.Fund + s.Account }

// Payer identifies a person to an insurer or a lender.
type Payer struct {
	Name     string
	IDNumber string
}

// String keeps personal data out of logs.
func (Payer) String() string { return "payer" }

// Item is a line of a bill.
type Item struct {
	Code     string // in the hospital's catalogue
	Name     string
	Quantity int64
	Fen      int64 // of the whole line

	NationalCode    string // empty if the county has not mapped it
	Pieces, PerPack int64  // of a split pack: the quantity is Quantity + Pieces/PerPack

	Indicated bool // any condition under which the fund pays for it is met
	HerbUse   HerbUse
}

// HerbUse says how herbal pieces are prescribed. It is empty for any other item.
type HerbUse string

// The uses. The fund pays for some herbs only in a formula.
const (
	HerbInFormula HerbUse = "formula"
	HerbAlone     HerbUse = "alone"
)

// Encounter is the visit that a bill is for. Codes are national ones, and empty if the county has not mapped them.
type Encounter struct {
	ID                               string
	At                               time.Time
	InstitutionCode, InstitutionName string
	DoctorCode, DoctorName           string
	CoverCode, CoverName             string // the patient's chronic cover; empty for general outpatient cover
}

// Diagnosis has an ICD-10 code.
type Diagnosis struct{ Code, Name string }

// Creditor offers "treat first, pay later". The lender pays each charge (Create with the line's Token), and the
// resident repays the lender once, after SettleCredit.
type Creditor interface {
	// Authorize asks for a line of up to limitFen, which the resident accepts at CreditLine.URL.
	Authorize(ctx context.Context, b Binding, p Payer, limitFen int64) (CreditLine, error)
	// QueryCredit reports the line that b opened.
	QueryCredit(ctx context.Context, b Binding) (CreditLine, error)
	// SettleCredit ends charging and has the lender collect the total.
	SettleCredit(ctx context.Context, b Binding) (CreditLine, error)
}

// CreditState is the state of a credit line.
type CreditState string

// The states of a credit line.
const (
	CreditUnknown  CreditState = ""
	CreditPending  CreditState = "pending" // waits for the resident
	CreditOpen     CreditState = "open"
	CreditDeclined CreditState = "declined"
	CreditDue      CreditState = "due"
	CreditOverdue  CreditState = "overdue"
	CreditRepaid   CreditState = "repaid"
)

// CreditLine is the lender's view of an authorisation.
type CreditLine struct {
	State    CreditState
	Token    string // set once it is open
	URL      string // where the resident accepts or repays
	LimitFen int64
	UsedFen  int64 // charges less refunds
	Due      time.Time
}
