package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/internal/merge"
)

// Vital signs that are typed with a note wait for the patient's health consent as a Held, under the note's ID. A
// critical reading is Waiting, and any other Deferred. A critical one has its observation's alarm from the start, so
// filing it leaves the alarm as it is: ringing, taken or closed.

// deferredAtOnce is the age up to which the action that records a consent files deferred readings itself. The county
// files older ones, each in a Change of its own, so that their number cannot get the consent refused.
const deferredAtOnce = 3 * 24 * time.Hour

func (h *Held) typedWithNote() bool { return h.Why == heldNote }

func (h *Held) awaitsConsent() bool {
	return h.State == Deferred || h.State == Waiting && h.typedWithNote()
}

// holdForConsent assesses and stores a note's reading for its patient, and rings if it has new critical values.
func (h Held) holdForConsent(d *care.Deed, id, person care.ID) error {
	o := &h.Reading
	o.Person, o.Values = person, slices.Clone(o.Values)
	if err := h.assess(d); err != nil {
		return err
	}
	o.Person, h.Why, h.State = "", heldNote, Deferred
	if o.Flag.Alarming() {
		h.State = Waiting
	}
	draft := protocol.Draft{Ref: HeldKind.Ref(id), Scopes: []protocol.Scope{protocol.SiteScope(h.Site)}}
	if _, err := care.Write(d, HeldKind, draft, &h); err != nil {
		return err
	}
	if h.State == Deferred {
		return nil
	}
	was, err := care.ReadOrNone(d, care.TaskKind, alarmTask(id))
	if err != nil {
		return err
	}
	sign := criticalSign(o)
	if was.Subject == sign && was.Result != string(observation.EnteredInError) {
		return nil
	}
	t := care.Task{
		Reason: TaskAlarm,
		For:    care.Doctor,
		Site:   h.Site,
		About:  observation.ObservationKind.Ref(id),
		Person: person,
		Path:   "/exam/reading/" + string(id),
		Words:  wordsCritical,
	}
	return t.Ring(d, alarmTask(id), sign, draft.Scopes...)
}

// needNotesPatient refuses to match a note's critical reading to anybody but the patient whom its alarm names.
func needNotesPatient(r protocol.Reader, reading, person care.ID) error {
	t, _, err := care.Read(r, care.TaskKind, alarmTask(reading))
	if err != nil {
		return err
	}
	records, err := care.Names(r, person)
	if err != nil {
		return err
	}
	if !slices.Contains(records, t.Person) {
		const words = "这条读数是随另一位居民的病历录入的。写错了人的，请把病历转过去，读数会一起转"
		return protocol.Refuse("other-patient", words).OnField("person")
	}
	return nil
}

// FileDeferred files what File held for a note, with the time at which it was typed, once the patient has consented.
func (VisitVitals) FileDeferred(d *care.Deed, reading, person care.ID) error {
	h, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	leftToCounty := d.Actor.Role != care.System && d.Now().Sub(h.Reading.Received) > deferredAtOnce
	if !h.awaitsConsent() || leftToCounty {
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

// reviseDeferred lets a reading that still waits for consent follow its note's correction. Only staff end its alarm.
func reviseDeferred(d *care.Deed, reading, person care.ID, findings string) error {
	h, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	if !h.awaitsConsent() || h.ringsOnFor(d.Actor) {
		return nil
	}
	h.Reading.Person = person
	values, unreadable := valuesIn(&h.Reading, findings)
	if unreadable != nil {
		return nil // Reconcile asks the doctor once the reading is filed
	}
	if !restate(&h.Reading, values, findings) {
		return nil
	}
	return h.holdForConsent(d, reading, person)
}

// ringsOnFor reports whether the reading has an alarm that the actor may not end, as alarmResult rules for a filed one.
func (h *Held) ringsOnFor(who protocol.Actor) bool {
	return h.State == Waiting && who.Role == care.System
}

// voidDeferred ends the alarm of a withdrawn note's reading. Without its note, no consent files it.
func voidDeferred(d *care.Deed, reading care.ID, reason string) error {
	h, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	if h.State != Waiting || h.ringsOnFor(d.Actor) {
		return nil
	}
	return h.discard(d, reading, reason)
}

// refileDeferred lets a reading that still waits for consent follow its note to the right person.
func (v VisitVitals) refileDeferred(d *care.Deed, reading, as, person care.ID, reason string) error {
	h, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	if !h.awaitsConsent() {
		return nil
	}
	if err := h.holdForConsent(d, as, person); err != nil {
		return err
	}
	if err := h.discard(d, reading, reason); err != nil {
		return err
	}
	return v.FileDeferred(d, as, person)
}

// mergeHeld settles a note's reading that two sites dealt with apart. Filing wins, since the observation exists by
// then and follows the note itself. A doctor who discarded the reading by hand is not overruled.
var mergeHeld = merge.Decoded(func(x, y *Held) (*Held, bool) {
	if !x.typedWithNote() {
		return nil, false
	}
	if x.State == y.State && y.Done.Before(x.Done) || x.State != Assigned && y.State == Assigned {
		x, y = y, x
	}
	discardedByHand := y.State == Discarded && y.Reason != chart.RetractedText
	return x, x.State == Assigned && !discardedByHand || x.State == Discarded && y.State == Discarded
})
