package record

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/normal"
)

// Written is the input of record.write.
type Written struct {
	Person care.ID `json:"person"`
	Words
	Protected bool `json:"protected,omitzero"` // the doctor marks it as specially protected
}

// Subject implements care.Subjected.
func (in Written) Subject() care.ID { return in.Person }

type writeInput struct {
	Written
	AllergyAnswer
	Draft care.ID `json:"draft,omitempty"` // that the note was filled in from

	// VisitType is visitAuto, visitFirst or visitReturn. Without it the note is stored as sent.
	VisitType string `json:"visitType,omitempty"`
	// Collector names who came for an absent patient's medicines. Only a visit with orders reads it.
	Collector string `json:"collector,omitempty"`

	Recheck chart.RecheckInput `json:"recheck,omitzero"` // only a visit with orders reads it

	adopts   bool // its order was filled from a county doctor's advice
	measured bool // vital signs were typed with it
}

// Check implements care.Checked.
func (in writeInput) Check() error {
	if err := in.apply(&in.Words); err != nil {
		return err
	}
	return in.Written.Check()
}

// write keeps a note. It asks for no consent: the law has a doctor write down what they did (医师法, 24), and who may read it
// is another question.
func write() care.Action {
	return care.Do(care.Action{
		Name: "record.write", Title: "写病历", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in writeInput) error { return in.save(d, d.NewID()) })
}

func (in writeInput) save(d *care.Deed, id care.ID) error {
	if err := in.apply(&in.Words); err != nil {
		return err
	}
	there, err := care.Exists(d, care.ResidentKind.Ref(in.Person))
	if err != nil {
		return err
	}
	if !there {
		return protocol.Refuse("no-such-person", "没有找到这位居民，请先登记").Offer("/identity/register")
	}
	n := chart.Note{Person: in.Person, Site: d.Site(), By: d.Actor.ID, At: d.Now(), NoteText: chart.NoteText(in.trimmed())}
	n.Ticked, n.ClockSuspect = in.ticked(), clockIsOff(d)
	var draft Draft
	if in.Draft != "" {
		if draft, err = findDraft(d, d.Actor, in.Draft); err != nil {
			return err
		}
		if draft.Person != in.Person {
			return protocol.Refuse("not-found", "没有找到这份病历")
		}
		n.At, n.Reading = draft.At, draft.Reading
	}
	if in.adopts {
		if err := markAdoption(d, &n); err != nil {
			return err
		}
		n.Unattended = n.Unattended && !in.measured
	}
	if err := in.complete(d, &n); err != nil {
		return err
	}
	if err := markCarried(d, &n); err != nil {
		return err
	}
	if err = saveNote(d, id, &n, in.Protected || draft.Protected); err != nil {
		return err
	}
	if in.Draft == "" {
		return nil
	}
	if err := adoptMoved(d, in.Draft, &n); err != nil {
		return err
	}
	return draft.close(d, in.Draft)
}

// Correction is the input of record.correct.
type Correction struct {
	Note care.ID `json:"note"`
	Words
	Why string    `json:"why"`
	At  time.Time `json:"at,omitzero"` // the true time of a visit whose time is doubtful
}

// Check implements care.Checked.
func (in Correction) Check() error {
	if len([]rune(strings.TrimSpace(in.Why))) < 2 {
		return protocol.Refuse("reason-missing", "请写明为什么要改").OnField("why")
	}
	return in.Words.Check()
}

type correctInput struct {
	Correction
	AllergyAnswer
	certificateInput
	FindingsConfirmed string `json:"findingsConfirmed,omitempty"` // see care.NeedsConfirmation
}

// Check implements care.Checked.
func (in correctInput) Check() error {
	if err := in.apply(&in.Words); err != nil {
		return err
	}
	in.First = false // whether 既往史 may stay empty depends on the stored note
	return in.Correction.Check()
}

func correct() care.Action {
	return care.Do(care.Action{
		Name: "record.correct", Title: "更正病历", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in correctInput) error { return in.save(d) })
}

func (in correctInput) save(d *care.Deed) error {
	if err := in.apply(&in.Words); err != nil {
		return err
	}
	n, _, err := find(d, in.Note)
	if err != nil {
		return err
	}
	if n.By != d.Actor.ID {
		return protocol.Refuse("not-author", "病历只能由写它的医生更正；您可以另写一份").Offer("/record/person/" + string(n.Person))
	}
	if derivedFirst := n.First && normal.Blank(n.Past); !derivedFirst { // such a note was saved without 既往史
		if err := in.Words.Check(); err != nil {
			return err
		}
	}
	if err := redateNote(&n, in.At, d.Now()); err != nil {
		return err
	}
	if err := in.applyTo(&n, d.Now()); err != nil {
		return err
	}
	words := in.trimmed()
	if err := words.recode(d, wordsOf(&n)); err != nil {
		return err
	}
	n.NoteText, n.Why, n.Changed = chart.NoteText(words), strings.TrimSpace(in.Why), d.Now()
	n.Ticked = append(n.Ticked, in.ticked()...)
	return saveNote(d, in.Note, &n, false)
}
