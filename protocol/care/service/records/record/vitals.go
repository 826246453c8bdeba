package record

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// revisableVitals are Vitals that follow a note's correction and refile, and its patient's later consent.
type revisableVitals interface {
	CheckCorrection(d *care.Deed, reading, person care.ID, before, after string, confirmed bool) error
	FileDeferred(d *care.Deed, reading, person care.ID) error
	Reconcile(d *care.Deed, reading, person care.ID, findings string) error
	Refile(d *care.Deed, reading, as, person care.ID, reason string) error
}

// typedVitals is immediate, since an alarm cannot wait for the uplink.
func typedVitals(vitals Vitals) care.Derivation {
	return care.Derivation{
		Kind:            "observation",
		Source:          chart.KindVisitNote,
		Inputs:          []protocol.Kind{care.KindConsent},
		Appended:        []protocol.Kind{care.KindConsent}, // the first consent counts too
		Immediate:       true,
		IgnoresIdentity: true,
		Action:          reconcileAction("record.reconcile-vitals", "按病历更新体征"),
		Reconcile:       func(d *care.Deed, note care.ID) error { return reconcileVitals(d, note, vitals) },
	}
}

func reconcileVitals(d *care.Deed, note care.ID, vitals Vitals) error {
	n, rec, err := care.Read(d, chart.VisitNoteKind, note)
	if errors.Is(err, protocol.ErrNotFound) {
		return retractVitals(d, note, vitals)
	}
	if err != nil {
		return err
	}
	revisable, ok := vitals.(revisableVitals)
	if !ok {
		return nil
	}
	if err := revisable.FileDeferred(d, cmp.Or(n.Reading, note), n.Person); err != nil {
		return err
	}
	asTyped := len(rec.Head().Parents) == 0 && n.Reading == ""
	if asTyped || rec.Conflicted() { // a decided conflict is a further write
		return nil
	}
	return revisable.Reconcile(d, cmp.Or(n.Reading, note), n.Person, n.Findings)
}

// retractVitals voids or moves the vital signs of a note, if it is withdrawn.
func retractVitals(d *care.Deed, note care.ID, vitals Vitals) error {
	t, err := care.ReadOrNone(d, care.RetractionKind, care.RetractionRef(chart.VisitNoteKind.Ref(note)).ID)
	if err != nil {
		return err
	}
	history, err := d.History(chart.VisitNoteKind.Ref(note))
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return fmt.Errorf("read a withdrawn note: %w", err)
	}
	if t.Person == "" || len(history) == 0 {
		return nil
	}
	var n chart.Note
	if err := history[0].Decode(&n); err != nil {
		return err
	}
	reading := cmp.Or(n.Reading, note)
	revisable, ok := vitals.(revisableVitals)
	if !ok || !t.Refiled {
		return vitals.Void(d, reading, chart.RetractedText)
	}
	to, err := refiledTo(d, t.About)
	if err != nil {
		return err
	}
	if to.person == "" {
		return nil // the right patient is out of this site's scope, and the county has her
	}
	return revisable.Refile(d, reading, to.reading, to.person, chart.RetractedText)
}

// correctWithVitals refuses a correction that the vital signs could not follow.
func correctWithVitals(vitals revisableVitals) care.Action {
	return care.Do(correct(), func(d *care.Deed, in correctInput) error {
		before, _, err := find(d, in.Note)
		if err != nil {
			return err
		}
		if err := in.save(d); err != nil {
			return err
		}
		// A checkbox and a text area may send line breaks differently.
		confirmed := slices.Equal(strings.Fields(in.FindingsConfirmed), strings.Fields(in.Findings))
		err = vitals.CheckCorrection(d, cmp.Or(before.Reading, in.Note), before.Person, before.Findings, in.Findings, confirmed)
		if refusal, ok := protocol.AsRefusal(err); ok {
			return protocol.Refuse(refusal.Code, refusal.Words, refusal.Args...).OnField("findings")
		}
		return err
	})
}
