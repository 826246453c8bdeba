// Package disclosure decides whether a record may leave the county for a recipient. The sending loop, the FHIR server,
// insurance claims and the upload totals all ask Decide. docs/reference/integration.md#what-leaves-the-county states the rule.
package disclosure

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
)

// Recipient is an entry of the register of recipients.
type Recipient struct {
	ID    care.ID
	Basis care.Ground
}

// RecipientOf reads a recipient's legal basis. It is empty for one that is not registered.
func RecipientOf(r protocol.Reader, id care.ID) (Recipient, error) {
	use, err := care.ReadOrNone(r, care.UseKind, id)
	if err != nil {
		return Recipient{}, fmt.Errorf("read the legal basis of %s: %w", id, err)
	}
	return Recipient{id, use.Ground}, nil
}

// Insurer is the recipient of claims.
const Insurer care.ID = "payment.insurance"

var (
	// carriers take a message to its addressee, and hold no record. A notice has a consent of its own, and an alarm needs none.
	carriers = []care.ID{care.Messenger, care.WeChatNotices}
	// providers act on a request for care or payment, which the resident or an emergency authorised when it was made.
	providers = []care.ID{care.Hospital, care.HospitalRecords, Insurer, "neighbour"}
	// filedKinds are the notes and prescriptions that the hospital must keep.
	filedKinds = []protocol.Kind{chart.KindVisitNote, "drug-review", "drug-stop"}
)

// Filed reports whether a kind belongs to the hospital's statutory filing.
func Filed(kind protocol.Kind) bool { return slices.Contains(filedKinds, kind) }

// Record is what would be sent.
type Record struct {
	Ref     protocol.Ref // zero asks about the subject's data in general
	Subject care.ID      // empty if it is nobody's data
	Held    bool         // the recipient may hold a copy

	Requested time.Time // when it was authorised; zero is the time of Ref's first revision
}

// Action is what a sender must do.
type Action uint8

// The actions.
const (
	Send     Action = iota
	Withhold        // send nothing; the recipient keeps what it has
	Withdraw        // send nothing but the withdrawal of the recipient's copy
)

// Reasons to withhold, beside parts.WithheldProtected.
const (
	ConsentWithdrawn parts.Withholding = "consent-withdrawn"
	ConsentMissing   parts.Withholding = "consent-missing"
	Erased           parts.Withholding = "erased"
	Unsigned         parts.Withholding = "unsigned"
	Misfiled         parts.Withholding = "misfiled" // see care.Misfiled
)

// OfResident reports whether a reason is the resident's own decision, and so covers all their records.
func OfResident(why parts.Withholding) bool {
	return why == ConsentWithdrawn || why == ConsentMissing || why == Erased
}

// Decision is an Action, with a reason unless it is Send.
type Decision struct {
	Action Action
	Reason parts.Withholding
}

// Decide applies the rule to the records as they are now.
func Decide(r protocol.Reader, to Recipient, rec Record) (Decision, error) {
	return NewDecider(r, rec).Decide(to, rec.Held)
}

// Decider decides on one record for several recipients. It reads the record's protection and signature only once.
type Decider struct {
	reader              protocol.Reader
	record              Record
	protected, unsigned func() (bool, error)
}

// NewDecider reads nothing yet. It ignores rec.Held.
func NewDecider(r protocol.Reader, rec Record) *Decider {
	return &Decider{
		reader:    r,
		record:    rec,
		protected: sync.OnceValues(func() (bool, error) { return isProtected(r, rec.Ref) }),
		unsigned:  sync.OnceValues(func() (bool, error) { return awaitsSignature(r, rec.Ref) }),
	}
}

// Decide applies the rule for one recipient. held says that it may hold a copy.
func (d *Decider) Decide(to Recipient, held bool) (Decision, error) {
	r, rec := d.reader, d.record
	if rec.Subject == "" || slices.Contains(carriers, to.ID) {
		return Decision{}, nil
	}
	protected, err := d.protected()
	if err != nil {
		return Decision{}, fmt.Errorf("check protection: %w", err)
	}
	if protected {
		return stop(parts.WithheldProtected, held), nil
	}
	objection, err := objectionTo(r, to, rec)
	if err != nil {
		return Decision{}, fmt.Errorf("check consent: %w", err)
	}
	if objection != "" { // a provider keeps what it has acted on
		return stop(objection, held && !slices.Contains(providers, to.ID)), nil
	}
	if !slices.Contains(providers, to.ID) {
		imported, err := care.ImportAwaitsConsent(r, rec.Subject)
		if err != nil {
			return Decision{}, fmt.Errorf("check consent: %w", err)
		}
		if imported { // an import withdraws nothing that was sent before it
			return Decision{Withhold, ConsentMissing}, nil
		}
	}
	misfiled, err := care.Misfiled(r, rec.Ref, rec.Subject)
	if err != nil {
		return Decision{}, fmt.Errorf("check the registered name: %w", err)
	}
	if misfiled { // withdrawing the record withdraws any copy
		return Decision{Withhold, Misfiled}, nil
	}
	unsigned, err := d.unsigned()
	if err != nil {
		return Decision{}, fmt.Errorf("check signature: %w", err)
	}
	if unsigned { // the version that was signed stands until its correction is
		return Decision{Withhold, Unsigned}, nil
	}
	return Decision{}, nil
}

func stop(why parts.Withholding, withdraw bool) Decision {
	if withdraw {
		return Decision{Withdraw, why}
	}
	return Decision{Withhold, why}
}

// objectionTo is the reason, if any, for which the resident's decisions keep a record from a recipient.
func objectionTo(r protocol.Reader, to Recipient, rec Record) (parts.Withholding, error) {
	needed := to.Basis.Consent()
	statutory := to.ID == care.HospitalRecords && Filed(rec.Ref.Kind) && needed == ""
	if statutory {
		return "", nil
	}
	var since time.Time
	if slices.Contains(providers, to.ID) {
		var err error
		if since, err = rec.requestedAt(r); err != nil {
			return "", err
		}
	}
	why, err := objectionSince(r, rec.Subject, since)
	if err != nil {
		return "", err
	}
	if why != "" || needed == "" {
		return why, nil
	}
	given, err := care.Consented(r, rec.Subject, needed)
	if err != nil {
		return "", err
	}
	if !given {
		return ConsentMissing, nil
	}
	return "", nil
}
