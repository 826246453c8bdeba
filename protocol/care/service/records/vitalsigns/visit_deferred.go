package vitalsigns

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// deferredAtOnce is the age up to which the action that records a consent files deferred readings itself. The county
// files older ones, each in a Change of its own, so that their number cannot get the consent refused.
const deferredAtOnce = 3 * 24 * time.Hour

// holdForConsent keeps the vital signs of a note whose patient has not consented.
func holdForConsent(d *care.Deed, note care.ID, e Entry) error {
	critical, err := isCritical(d, e)
	if err != nil {
		return err
	}
	h := Held{Site: d.Site(), Why: heldConsent, Reading: typedNow(d, e, e.values())}
	if critical {
		return hold(d, h)
	}
	return h.deferAs(d, note)
}

func (h Held) deferAs(d *care.Deed, reading care.ID) error {
	h.State, h.Reading.Person = Deferred, ""
	draft := protocol.Draft{Ref: HeldKind.Ref(reading), Scopes: []protocol.Scope{protocol.SiteScope(h.Site)}}
	_, err := care.Write(d, HeldKind, draft, &h)
	return err
}

// FileDeferred files what File held for a note, with the time at which it was typed, once the patient has consented.
func (VisitVitals) FileDeferred(d *care.Deed, reading, person care.ID) error {
	h, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	leftToCounty := d.Actor.Role != care.System && d.Now().Sub(h.Reading.Received) > deferredAtOnce
	if h.State != Deferred || leftToCounty {
		return nil
	}
	consented, err := care.Consented(d, person, care.ConsentHealth)
	if err != nil {
		return err
	}
	if !consented {
		return nil
	}
	o := h.Reading
	o.Person = person
	return h.fileAs(d, reading, &o)
}

// refileDeferred lets a reading that still waits for consent follow its note to the right person.
func (v VisitVitals) refileDeferred(d *care.Deed, reading, as, person care.ID) error {
	h, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	if h.State != Deferred {
		return nil
	}
	if err := h.deferAs(d, as); err != nil {
		return err
	}
	h.State, h.Done, h.By = Discarded, d.Now(), d.Actor.ID
	if err := care.Put(d, HeldKind, reading, &h); err != nil {
		return err
	}
	return v.FileDeferred(d, as, person)
}
