package delivery

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/seal"
)

// Comparison sets a document as it is now against one receiver's receipts. Restated is set only if that is the
// sole difference.
type Comparison struct {
	parts.CurrentDocument
	Digest string

	Held   []care.Delivery // the versions that the receiver acknowledged or left in doubt, oldest first
	Copies []care.Delivery // what it may have filed since the last withdrawal

	Differs bool // a first version, a replacement or a withdrawal is due
	Queued  bool // a delivery is under way, or is parked with this content

	// WrongNumber means that the receiver's version states an ID number that was since corrected.
	WrongNumber bool
	// WrongName means the same of the patient's name. If nothing else differs, the document counts as Restated.
	WrongName bool

	// Blocked is why the document must not be sent now, although the receiver may keep what it holds.
	Blocked parts.Withholding
}

// Last is the version that the receiver holds; nil if there is none.
func (c *Comparison) Last() *care.Delivery {
	if len(c.Held) == 0 {
		return nil
	}
	return &c.Held[len(c.Held)-1]
}

// NeedsCorrection reports whether the receiver holds a wrong version, and nothing is queued to replace it.
func (c *Comparison) NeedsCorrection() bool { return c.Due() && len(c.Held) > 0 }

// Due reports whether a version may be sent, and nothing is queued to send it.
func (c *Comparison) Due() bool { return c.Differs && !c.Queued && c.Blocked == "" }

// Unsent reports whether a first version is due and has no delivery: it is still in the connector's backlog, or was
// written before the receiver was sent its class. It is false once a receipt could have expired.
func (c *Comparison) Unsent(now time.Time) bool { return receiptsKept(c.unsentSince(), now) }

// unsentSince is the date of a first version that is due and has no delivery, and otherwise zero.
func (c *Comparison) unsentSince() time.Time {
	if !c.Due() || len(c.Held) > 0 || c.Withdrawn {
		return time.Time{}
	}
	return care.DateOf(c.Head)
}

func receiptsKept(written, now time.Time) bool {
	return written.After(now.AddDate(-protocol.RetainOperational.Years(), 0, 0))
}

// Attempt is the delivery for which a comparison is made. Its own receipt is not among Held.
type Attempt struct {
	Source string
	Lost   bool // it went out, and no answer came
}

// Compare sets a document against its receipts, less those of misfiled copies, and applies the disclosure rule.
func Compare(r protocol.Reader, class *parts.DocumentClass, now parts.CurrentDocument, to string, own Attempt) (Comparison, error) {
	if now.Type == (cda.Type{}) { // the record has no document yet
		return Comparison{CurrentDocument: now}, nil
	}
	doc, err := newComparer(r, class, now)
	if err != nil {
		return Comparison{CurrentDocument: now}, err
	}
	return doc.compare(to, own)
}

// comparer has what the comparisons of one document with all its receivers share.
type comparer struct {
	reader   protocol.Reader
	class    *parts.DocumentClass
	now      parts.CurrentDocument
	digest   string
	receipts []care.Found[care.Delivery] // oldest first
	decider  *disclosure.Decider
}

func newComparer(r protocol.Reader, class *parts.DocumentClass, now parts.CurrentDocument) (*comparer, error) {
	receipts, err := care.All(r, care.DeliveryKind, care.DeliveriesByAbout.Where(now.Set))
	if err != nil {
		return nil, err
	}
	// The time of a receipt can go back with the clock.
	sorting.SortFunc(receipts, func(a, b care.Found[care.Delivery]) int { return cmp.Compare(a.Head().HLC, b.Head().HLC) })
	sum, err := digest(r, &now.Document)
	if err != nil {
		return nil, err
	}
	return &comparer{
		reader:   r,
		class:    class,
		now:      now,
		digest:   sum,
		receipts: receipts,
		decider:  disclosure.NewDecider(r, disclosure.Record{Ref: now.Head.Ref, Subject: now.Head.Subject}),
	}, nil
}

func (doc *comparer) compare(to string, own Attempt) (_ Comparison, err error) {
	r, class := doc.reader, doc.class
	c := Comparison{CurrentDocument: doc.now, Digest: doc.digest}
	inferred := false // the receipt of the version that it holds has no digest
	var parked []string
	var lost []care.Delivery
	for _, f := range doc.receipts {
		d := f.Value
		if d.To != to || !class.Names(d.About.Kind) || d.Misfiled || d.Retracts != "" {
			continue
		}
		if d.State == care.DeliveryParked && d.Source != own.Source {
			parked = append(parked, d.Digest)
		}
		switch {
		case d.Source == own.Source:
			if own.Lost && d.Digest != care.DigestWithdrawn {
				lost = append(lost, d)
			}
		case d.State == care.DeliveryPending, d.State == care.DeliverySent:
			c.Queued = true
		case partlyAccepted(&d):
			d.Digest = DigestUncertain
			c.Held, c.Copies = append(c.Held, d), append(c.Copies, d)
		case d.State == care.DeliveryParked, d.State == Withheld:
			if d.Tries > 1 && d.Digest != care.DigestWithdrawn { // only its last try is known to have failed
				c.Copies = append(c.Copies, d)
			}
		case d.State == care.DeliveryAcknowledged, d.State == care.DeliveryInDoubt:
			if inferred = d.Digest == ""; inferred {
				if d.Digest, err = c.inferDigest(r, class, &d); err != nil {
					return c, err
				}
			}
			c.Held, c.Copies = append(c.Held, d), append(c.Copies, d)
			if d.Digest == care.DigestWithdrawn {
				c.Copies = nil
			}
		}
	}
	c.Copies = append(c.Copies, lost...)
	if err := c.applyRule(r, doc.decider, care.ID(to)); err != nil {
		return c, err
	}
	if err := c.applySeparation(r, to); err != nil {
		return c, err
	}
	if err := c.checkIdentity(r, to); err != nil {
		return c, err
	}
	same := c.Last() != nil && c.Last().Digest == c.Digest && !c.WrongNumber
	c.Queued = c.Queued || slices.Contains(parked, c.Digest)
	c.Restated = (doc.now.Restated && inferred || c.WrongName) && same && !c.Withdrawn
	c.Differs = !same || c.Restated
	if c.Withdrawn {
		c.Differs = len(c.Copies) > 0
	}
	return c, nil
}

// checkIdentity sets WrongNumber and WrongName. The digest leaves the header out, so it cannot tell.
func (c *Comparison) checkIdentity(r protocol.Reader, to string) error {
	last := c.Last()
	if last == nil || isRefiled(to) {
		return nil
	}
	former, err := last.SentAs.Mistaken(r, c.Head.Subject)
	if err != nil {
		return err
	}
	c.WrongNumber = former != nil
	c.WrongName, err = c.RenamedSince(r, last.SentAs)
	return err
}

// RenamedSince reports whether the patient's name has changed since a version was sent.
func (c *Comparison) RenamedSince(r protocol.Reader, sent care.SentIdentity) (bool, error) {
	if c.Withdrawn {
		return false, nil
	}
	was, err := nameAt(r, sent)
	if err != nil {
		return false, err
	}
	if was == "" || was == c.Patient.Name {
		return false, nil
	}
	// A linked record can supply the document's name. Only a change that the next receipt will note counts, or the
	// replacements would never end.
	next, err := care.IdentityToSend(r, c.Head.Subject, care.Document{Type: care.DocumentCard, Number: c.Patient.Number})
	if err != nil {
		return false, err
	}
	now, err := nameAt(r, next)
	return now != "" && now != was, err
}

// nameAt is empty if no revision was noted, or it has been erased.
func nameAt(r protocol.Reader, sent care.SentIdentity) (string, error) {
	if sent.Record == "" {
		return "", nil
	}
	history, err := care.IdentityHistory(r, care.ResidentKind.Ref(sent.Record))
	if err != nil {
		return "", err
	}
	at := slices.IndexFunc(history, func(h care.IdentityRevision) bool { return h.Rev.String() == sent.Revision })
	if at < 0 {
		return "", nil
	}
	var p care.Person
	err = protocol.Decode(history[at].Value, &p)
	return p.Name, err
}

// DigestUncertain differs from every document, so that a replacement follows.
const DigestUncertain = "uncertain"

// partlyAccepted reports whether a platform took the first of a record's two documents, and refused the second. The
// hospital's receipts have a number whatever it answered.
func partlyAccepted(d *care.Delivery) bool {
	return d.State == care.DeliveryParked && d.Foreign != "" && !disclosure.Filed(d.About.Kind)
}

// applyRule turns the document into a withdrawal, or blocks it, as the disclosure rule decides.
func (c *Comparison) applyRule(r protocol.Reader, decider *disclosure.Decider, to care.ID) error {
	recipient, err := disclosure.RecipientOf(r, to)
	if err != nil {
		return err
	}
	decision, err := decider.Decide(recipient, len(c.Copies) > 0)
	if err != nil {
		return err
	}
	switch {
	case decision.Action == disclosure.Withdraw: // a cancellation's own wording may say too much
		c.Withhold(cmp.Or(c.Withheld, decision.Reason), parts.NotShared)
		c.Digest = care.DigestWithdrawn
	case decision.Action == disclosure.Withhold && !c.Withdrawn:
		c.Blocked = decision.Reason
	}
	return nil
}

// digest covers the patient's ID and the body. It is keyed, so that a receipt cannot confirm a guess at the content.
func digest(r protocol.Reader, d *cda.Document) (string, error) {
	if d.Withdrawn {
		return care.DigestWithdrawn, nil
	}
	body, err := json.Marshal(d.Sections)
	return string(r.PersonID("document", d.Patient.ID+" "+seal.Sum(body).String())), err
}

// Incomplete reports whether rendering failed for a record that is missing, such as one that has not synced yet.
func Incomplete(err error) bool {
	_, refused := protocol.AsRefusal(err)
	return refused || errors.Is(err, protocol.ErrNotFound)
}
