package prescription

import (
	"cmp"
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// conclusionInput is the note's diagnosis and plan, as the order form of a saved visit submits them. A blank diagnosis
// or plan keeps the note's.
type conclusionInput struct {
	NoteRevision string `json:"noteRevision,omitempty"` // that the form was filled from
	Diagnosis    string `json:"diagnosis,omitempty"`
	Code         string `json:"code,omitempty"`
	Plan         string `json:"plan,omitempty"`
}

// applyTo reports whether it changed the note. A browser's own line endings are no change.
func (in *conclusionInput) applyTo(note *chart.NoteText) (changed bool) {
	plain := func(text string) string { return strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n")) }
	put := func(section *string, typed string) {
		if plain(typed) != plain(*section) {
			*section, changed = plain(typed), true
		}
	}
	if plain(in.Diagnosis) != "" {
		put(&note.Diagnosis, in.Diagnosis)
		put(&note.Code, in.Code)
	}
	put(&note.Plan, cmp.Or(plain(in.Plan), note.Plan))
	return changed
}

// changesNote refuses a form that was filled before the note's last correction, which it would undo.
func (in *conclusionInput) changesNote(d *care.Deed, id care.ID) (bool, error) {
	if in.Diagnosis == "" && in.Plan == "" {
		return false, nil
	}
	if _, err := draftFrom(d, id); err != nil {
		return false, err
	}
	note, rec, err := care.Read(d, chart.VisitNoteKind, id)
	if err != nil {
		return false, err
	}
	if !in.applyTo(&note.NoteText) {
		return false, nil
	}
	if rec.Head().String() != in.NoteRevision {
		return false, protocol.Refuse("changed", "病历刚刚在别处改过，请核对诊断和医嘱后再保存").OnField("diagnosis")
	}
	return true, nil
}

// placeWithConclusion corrects the note before it saves the order, so that every draft has the new diagnosis.
func (in *composeInput) placeWithConclusion(d *care.Deed) error {
	drafts, err := in.otherDrafts(d)
	if err != nil {
		return err
	}
	editors := care.Contributions[noteplan.Editor](d.Roster())
	if len(editors) == 0 {
		return errors.New("conclude a note: no service keeps notes")
	}
	if err := editors[0].Conclude(d, in.Note, func(note *chart.NoteText) { in.applyTo(note) }); err != nil {
		return err
	}
	if in.decides() {
		if err := in.amendNote(d); err != nil {
			return err
		}
	}
	if err := in.Order.place(d, in.Note, savedDraft{in.Prescription, in.Revision}); err != nil {
		return err
	}
	for _, id := range drafts {
		if err := change(d, id, func(p *chart.Prescription) error { return takeDiagnosis(d, p) }); err != nil {
			return err
		}
	}
	return nil
}

// otherDrafts lists the visit's unsigned prescriptions that are not in the form.
func (in *composeInput) otherDrafts(d *care.Deed) (ids []care.ID, _ error) {
	visit, err := draftFrom(d, in.Note)
	if err != nil {
		return nil, err
	}
	cases, err := rx.OfNote(d, visit.Person, in.Note)
	for i := range cases {
		c := &cases[i]
		inForm := c.ID == in.Prescription || c.ID == in.Order.Herbal.Prescription
		if c.State == medicationrequest.Draft && !inForm {
			ids = append(ids, c.ID)
		}
	}
	return ids, err
}

// takeDiagnosis gives a draft that is saved again the diagnosis that its note has now.
func takeDiagnosis(r protocol.Reader, p *chart.Prescription) error {
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, p.Note)
	if note.Diagnosis != "" {
		p.Diagnosis, p.Code = note.Diagnosis, note.Code
	}
	return err
}
