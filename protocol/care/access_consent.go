package care

import (
	"errors"
	"time"

	"xiangyi/protocol"
)

// ConsentPurpose is what somebody agrees to. Each is asked separately.
type ConsentPurpose string

// The purposes that people are asked about.
const (
	ConsentBasic  ConsentPurpose = "basic"  // identity, bookings and care records at the stations and the county
	ConsentHealth ConsentPurpose = "health" // sensitive: measurements and reports
	ConsentNotice ConsentPurpose = "notice" // messages by SMS

	// Asked of who wants it, and of nobody else.
	ConsentFinger ConsentPurpose = "fingerprint" // to sign in
	ConsentFace   ConsentPurpose = "face"        // to sign in
)

// KindConsent is the kind of consent records: one per person and purpose, its
// history telling when it was given and withdrawn. The form itself is text
// kept by the identity service, by version.
const KindConsent protocol.Kind = "consent"

// Consent is the content of a consent record.
type Consent struct {
	Person  ID             `json:"person"`
	Purpose ConsentPurpose `json:"purpose"`
	Version string         `json:"version"` // of the form that was shown
	Given   bool           `json:"given"`
	At      time.Time      `json:"at"`
	Channel string         `json:"channel"`          // where it was asked
	Witness ID             `json:"witness,omitzero"` // staff who asked, when not the person at the screen
	Text    string         `json:"text,omitzero"`    // SM3 of the form, in hex: a text that was changed since is not the one they agreed to
	Hand    string         `json:"hand,omitzero"`    // their name as they wrote it on the screen: lines, each as SVG writes its points, with ";" between them
	Rest    protocol.Rest  `json:",unknown"`
}

var (
	ConsentKind = Declare[Consent](KindConsent, protocol.ClassPersonal, protocol.RetainClinical,
		Kind{Subject: "person", Merge: mergeConsent, Decider: Doctor})
	ConsentsByPerson = ConsentKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllConsents      = ConsentKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// ConsentRef names the record of one person and purpose.
func ConsentRef(person ID, p ConsentPurpose) protocol.Ref {
	return ConsentKind.Ref(person + "." + ID(p))
}

// Consented reports whether a person's consent stands. Of linked records the latest decision counts. Among one
// record's heads the withdrawal wins. A yes to a text that has since come to ask for something else is none.
func Consented(r protocol.Reader, person ID, p ConsentPurpose) (bool, error) {
	c, asked, err := ConsentOf(r, person, p)
	if err != nil || !asked || !c.Given {
		return false, err
	}
	since, err := askedAnew(r, p)
	return err == nil && c.Version >= since, err
}

// ConsentOf is the decision that counts for a person. Its Person is the linked record that holds it.
func ConsentOf(r protocol.Reader, person ID, p ConsentPurpose) (latest Consent, asked bool, err error) {
	r = Established(r)
	all, err := Names(r, person)
	if err != nil {
		return latest, false, err
	}
	for _, id := range all {
		c, there, err := recordedConsent(r, id, p)
		if err != nil {
			return latest, false, err
		}
		if there && (!asked || c.At.After(latest.At) || c.At.Equal(latest.At) && !c.Given) {
			latest, asked = c, true
		}
	}
	return latest, asked, nil
}

// recordedConsent is the most cautious head of one record's consent, as of its latest head.
func recordedConsent(r protocol.Reader, record ID, p ConsentPurpose) (c Consent, there bool, err error) {
	rec, err := r.Get(ConsentRef(record, p))
	if errors.Is(err, protocol.ErrNotFound) {
		return c, false, nil
	}
	if err != nil {
		return c, false, err
	}
	var last time.Time
	for i := range rec.Heads {
		var head Consent
		if err := rec.Heads[i].Decode(&head); err != nil {
			return c, false, err
		}
		if head.At.After(last) {
			last = head.At
		}
		if i == 0 || c.Given && (!head.Given || head.Version < c.Version) {
			c = head
		}
	}
	c.Person, c.At = record, last
	return c, true, nil
}

// NotWithdrawn refuses if the person has withdrawn a consent. Somebody who was never asked has not.
func NotWithdrawn(r protocol.Reader, who protocol.Actor, person ID, p ConsentPurpose) error {
	_, asked, err := ConsentOf(r, person, p)
	if err != nil || !asked {
		return err
	}
	return agreed(r, who, person, p)
}

// noConsent is the refusal for a missing consent, with the page where this actor can go on.
func noConsent(actor protocol.Actor, subject ID, need ConsentPurpose) error {
	page := "/identity/consent/" + string(need)
	switch actor.Role {
	case Resident:
	case CountyDoctor: // the person is not there to be asked
		page = "/identity/emergency?person=" + string(subject)
	default:
		page = "/identity/person/" + string(subject) + "/consent/" + string(need)
	}
	return protocol.Refuse("no-consent", "办理前需要本人同意，请先阅读并同意告知书").Offer(page)
}
