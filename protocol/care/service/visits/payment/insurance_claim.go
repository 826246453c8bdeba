package payment

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// NationalInsurance names the national interface in statements and differences. Its payments are billing.PayInsurance.
const NationalInsurance billing.PayMethod = "insurance-national"

// ClaimStage is how far a Claim has come at the platform.
type ClaimStage string

// The stages. Those that end in -ing are stored before a call, so a connector that finds one knows that the reply is lost.
const (
	ClaimClear       ClaimStage = "" // the platform holds nothing that we know of
	ClaimRegistering ClaimStage = "registering"
	ClaimRegistered  ClaimStage = "registered" // with no settlement; its lines may be incomplete
	ClaimEstimated   ClaimStage = "estimated"
	ClaimSettling    ClaimStage = "settling"
	ClaimSettled     ClaimStage = "settled"
	ClaimCancelling  ClaimStage = "cancelling"
	ClaimCancelled   ClaimStage = "cancelled"
)

// Claim is the county's record of one payment at the national insurance platform. ID: the payment's number.
type Claim struct {
	Number  care.ID    `json:"number"`
	Person  care.ID    `json:"person"`
	Step    int        `json:"step"`  // counts its revisions
	Round   int        `json:"round"` // counts its registrations
	Stage   ClaimStage `json:"stage"`
	Message string     `json:"message,omitempty"` // msgid of the call that began the stage
	Invalid string     `json:"invalid,omitempty"` // why a cancellation's reply failed our check, until that is reversed

	Institution     string `json:"institution"`
	InstitutionName string `json:"institutionName"`
	Insured         string `json:"insured,omitempty"` // psn_no
	Scheme          string `json:"scheme,omitempty"`
	Area            string `json:"area,omitempty"`
	Visit           string `json:"visit,omitempty"` // mdtrt_id

	SentAs care.SentIdentity `json:"sentAs,omitzero"` // by which Insured was found

	// Note and Revision name the source of the diagnoses that were sent. Both are empty if it is unknown.
	Note     care.ID `json:"visitNote,omitempty"`
	Revision string  `json:"revision,omitempty"`
	Omitted  []int   `json:"omitted,omitempty"` // that revision's chart.CodesInError, which were not sent

	Settlement   Settlement    `json:"settlement,omitzero"` // an estimate until it has an ID
	Cancellation string        `json:"cancellation,omitempty"`
	Settled      time.Time     `json:"settled,omitzero"`
	Cancelled    time.Time     `json:"cancelled,omitzero"`
	Rest         protocol.Rest `json:",unknown"`
}

var (
	ClaimKind = care.Declare[Claim](KindClaim, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	ClaimsBySettled   = ClaimKind.Index(protocol.Index{Name: "settled", Time: "settled"})
	ClaimsByCancelled = ClaimKind.Index(protocol.Index{Name: "cancelled", Time: "cancelled"})
)

// Settlement is the platform's division of a bill, in fen.
type Settlement struct {
	ID           string    `json:"id,omitempty"`
	Message      string    `json:"message,omitempty"`
	At           time.Time `json:"at,omitzero"`
	Clearer      string    `json:"clearer,omitempty"`
	ClearingType string    `json:"clearingType,omitempty"`
	Total        int64     `json:"total"`
	Fund         int64     `json:"fund"`
	Patient      int64     `json:"patient"`
	Account      int64     `json:"account"`
	Family       int64     `json:"family"` // a part of Account
	Cash         int64     `json:"cash"`
	Institution  int64     `json:"institution"`
	Balance      int64     `json:"balance"`
	Excluded     int64     `json:"excluded"`
	OverLimit    int64     `json:"overLimit"`
	PaidFirst    int64     `json:"paidFirst"`
	WithinScope  int64     `json:"withinScope"`
}

// Personal is what personal accounts pay, a relative's included. A stored settlement can have Family beside
// Account rather than within it, which shows in its sum.
func (s *Settlement) Personal() care.Fen {
	if s.Fund+s.Account+s.Family+s.Cash+s.Institution == s.Total {
		return care.Fen(s.Account + s.Family)
	}
	return care.Fen(s.Account)
}

// ClaimRef names the claim of a payment.
func ClaimRef(payment care.ID) protocol.Ref { return ClaimKind.Ref(payment) }

// ClaimStep is the input of ActClaim: a claim's next revision, and what follows from it for the books.
type ClaimStep struct {
	Claim   Claim         `json:"claim"`
	Payment *Result       `json:"payment,omitzero"`
	Refund  *RefundResult `json:"refund,omitzero"`

	Answer       *billing.ClaimAnswer `json:"answer,omitzero"`
	Restrictions []Restriction        `json:"restrictions,omitempty"` // of the Answer's lines
}

func staleStep() error {
	return protocol.Refuse("stale-step", "这一步已经由其他节点办理")
}

// recordClaim takes each step once. So of two leaders only one stores a message ID, and only that one sends it.
func (b Books) recordClaim(d *care.Deed, in ClaimStep) error {
	c := &in.Claim
	p, err := find(d, billing.PaymentKind, c.Number)
	if err != nil {
		return err
	}
	old, err := care.ReadOrNone(d, ClaimKind, c.Number)
	if err != nil {
		return err
	}
	if c.Step != old.Step+1 {
		return staleStep()
	}
	if c.Stage == ClaimSettling && old.Stage != ClaimSettling {
		if ready, err := b.MaySettle(d, &p); err != nil {
			return err
		} else if !ready {
			return staleStep()
		}
	}
	if old.Stage == ClaimSettling && c.Stage != ClaimSettling {
		if err := clearDifference(d, InDoubt, care.ID(old.Message)); err != nil {
			return err
		}
	}
	if c.Stage == ClaimEstimated && in.Answer != nil {
		chosen, err := b.preselectCover(d, &p, in.Answer)
		if err != nil {
			return err
		}
		if chosen { // the connector registers again, so nobody is shown the shares of general cover
			c.Stage, in.Payment = ClaimRegistered, nil
		}
	}
	if err := put(d, ClaimKind, c.Number, p.Person, c); err != nil {
		return err
	}
	if err := recordAnswer(d, &p, in); err != nil {
		return err
	}
	switch {
	case in.Payment != nil:
		return b.recordResult(d, *in.Payment)
	case in.Refund != nil:
		return b.recordRefund(d, *in.Refund)
	}
	return nil
}

// MaySettle reports that the payer has agreed to a payment, and that no other settlement of its order stands or is
// in doubt.
func (b Books) MaySettle(r protocol.Reader, p *billing.Payment) (bool, error) {
	if !p.Open() || !p.Standing && !p.Confirmed {
		return false, nil
	}
	v, err := b.Invoice(r, p.Order, p.Number)
	if err != nil {
		return false, err
	}
	rival := func(q billing.Payment) bool {
		undone := slices.ContainsFunc(v.Refunds, func(r billing.Refund) bool {
			return r.Payment == q.Number && (r.State == billing.RefundDone || r.State == billing.RefundManual)
		})
		held := q.State == billing.PaymentPaid && !undone && (q.Direct || q.Received() > 0)
		return q.Method == billing.PayInsurance && q.Number != p.Number && (q.Active || held)
	}
	return v.Claimable() && v.Owed == p.Fen && !slices.ContainsFunc(slices.Concat(v.Payments, v.Estimates), rival), nil
}
