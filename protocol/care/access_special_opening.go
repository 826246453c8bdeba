package care

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
)

// OpeningValidity is how long specially protected records stay open to somebody who gave a reason.
const OpeningValidity = time.Hour

// CheckReason refuses a reason for reading that says too little or too much.
func CheckReason(why, field string) error {
	if n := utf8.RuneCountInString(strings.TrimSpace(why)); n < 4 || n > 200 {
		return protocol.Refuse("why-missing", "请用 4 到 200 个字写明为什么要看").OnField(field)
	}
	return nil
}

// RecordReason is a Reason that may be for one record only.
type RecordReason struct {
	Reason
	About ID `json:"about,omitempty"`
}

// OpenRecord opens the records of one ID to the actor, in the requests that declare WaiveIfRecordOpened. The caller
// decides who may. It is listed with the other stated reasons, but has no Until, so it opens no chart.
func OpenRecord(d *Deed, person, record ID, why string) error {
	reason := Reason{Person: person, By: d.Actor.ID, Role: d.Actor.Role, Why: strings.TrimSpace(why), At: d.Now()}
	_, err := Write(d, TieKind, protocol.Draft{Ref: TieKind.Ref(d.NewID()), Subject: person}, &RecordReason{reason, record})
	return err
}

// RecordOpened reports whether somebody's OpenRecord counts now.
func RecordOpened(r protocol.Reader, who, person, record ID) (bool, error) {
	q := TiesByPerson.For(person).Since(r.Now().Add(-OpeningValidity))
	said, err := All(r, TieKind, q)
	return slices.ContainsFunc(said, func(f Found[RecordReason]) bool { return f.Value.By == who && f.Value.About == record }), err
}

// unlessRecordOpened lifts the refusal of a protected revision that the actor opened by itself. g may be nil.
func (g *guard) unlessRecordOpened(h *protocol.Head, denied error) error {
	if g == nil || !IsRefusal(denied) || g.waived(h.Ref.Kind)&WaiveIfRecordOpened == 0 {
		return denied
	}
	opened, err := RecordOpened(g.records, g.who.ID, h.Subject, h.Ref.ID)
	if err != nil {
		return err
	}
	if opened {
		return nil
	}
	return denied
}

// Writing needs what reading needs. What an action updates along the way, such as the allergy list or an earlier
// medication entry, needs no opening.

// needOpeningToRevise covers every protected document, and any protected record that the input names.
func (g *guard) needOpeningToRevise(h *protocol.Head) error {
	if g.waived(h.Ref.Kind)&WaiveOpening != 0 || slices.Contains(g.written, h.Ref) {
		return nil
	}
	if Protected(h) {
		return g.unlessRecordOpened(h, NeedOpeningOf(g.records, g.who, h.Subject))
	}
	if !slices.ContainsFunc(g.chosen, func(c protocol.Head) bool { return c.Ref == h.Ref }) {
		return nil
	}
	return g.needSightOf(h)
}

// needOpeningToDerive refuses to write something protected from a named record that the actor could not read.
func (g *guard) needOpeningToDerive(d *protocol.Draft) error {
	if len(g.chosen) == 0 || g.waived(d.Ref.Kind)&WaiveOpening != 0 {
		return nil
	}
	e, err := extentOf(g.records, &protocol.Head{Write: protocol.Write{Ref: d.Ref, Subject: d.Subject, Value: d.Value}})
	if err != nil {
		return err
	}
	if e == unprotected && len(screenings()[d.Ref.Kind].terms(d.Value)) == 0 {
		return nil
	}
	for i := range g.chosen {
		if err := g.needSightOf(&g.chosen[i]); err != nil {
			return err
		}
	}
	return nil
}

// choose notes a record that the input names by its own ID. Those who can never open one work on the masked record.
func (g *guard) choose(h *protocol.Head) {
	noted := slices.ContainsFunc(g.chosen, func(c protocol.Head) bool { return c.Ref == h.Ref })
	exempt := !allowed(CareTeam, g.who.Role) || g.waived(h.Ref.Kind)&WaiveOpening != 0 || slices.Contains(g.written, h.Ref)
	if !noted && !exempt && h.Subject != "" && h.Ref.ID != h.Subject {
		g.chosen = append(g.chosen, *h)
	}
}

// needSightOf refuses if a view would withhold any of a revision from the actor. An urgent task is handled all the same.
func (g *guard) needSightOf(h *protocol.Head) error {
	e, err := extentOf(g.records, h)
	if err != nil {
		return err
	}
	if e == unprotected || readsAsWritten(g.records, g.who, g.purpose, h) {
		return nil
	}
	open, err := g.openTasks(h.Subject)
	if err != nil {
		return err
	}
	for _, f := range open {
		concerned := f.Value.About == h.Ref || f.Ref == h.Ref || f.Value.IsAlarm() && e != wholeRecord
		if f.Value.Now && concerned {
			return nil
		}
	}
	return g.unlessRecordOpened(h, NeedOpeningOf(g.records, g.who, h.Subject))
}
