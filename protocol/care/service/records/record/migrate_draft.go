package record

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/screen"
)

// KindDraft is the kind of Draft records.
const KindDraft protocol.Kind = "note-draft"

// Draft is how releases up to 0.6 held the text of a wrong patient's note for the right one. No new one is made. It
// counts nowhere, and is emptied when a doctor saves it as a note or discards it.
type Draft struct {
	Person care.ID   `json:"person"`
	By     care.ID   `json:"by,omitempty"` // the note's author; empty if a supervisor refiled it
	At     time.Time `json:"at"`           // of the visit
	Words
	Protected bool          `json:"protected,omitzero"`
	Reading   care.ID       `json:"reading,omitempty"` // see Note
	Closed    time.Time     `json:"closed,omitzero"`
	Rest      protocol.Rest `json:",unknown"`
}

var DraftKind = care.Declare[Draft](KindDraft, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Decider: care.Doctor})

const draftPath = "/record/draft/"

func findDraft(r protocol.Reader, who care.Actor, id care.ID) (Draft, error) {
	v, rec, err := care.Read(r, DraftKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return v, protocol.Refuse("not-found", "没有找到这份病历")
	}
	if err != nil {
		return v, err
	}
	if !v.Closed.IsZero() {
		return v, protocol.Refuse("draft-closed", "这份草稿已经保存或放弃了").Offer("/record/person/" + string(v.Person))
	}
	if v.By != who.ID { // its author may have left, so a colleague can take it over, with the patient's consent
		if err := care.NeedConsent(r, who, v.Person, care.ConsentHealth); err != nil {
			return v, err
		}
	}
	return v, care.NeedOpening(r, who, rec.Head())
}

func (v *Draft) close(d *care.Deed, id care.ID) error {
	v.Words, v.Closed = Words{}, d.Now()
	return care.Put(d, DraftKind, id, v)
}

type draftInput struct {
	Draft care.ID `json:"draft"`
}

func discardDraft(d *care.Deed, in draftInput) error {
	v, err := findDraft(d, d.Actor, in.Draft)
	if err != nil {
		return err
	}
	return v.close(d, in.Draft)
}

// DraftPage is the form of a note, filled in from a draft.
type DraftPage struct {
	FormPage
	Draft care.ID
	At    time.Time
}

func draftPage(l *care.Look, in draftInput) (p DraftPage, err error) {
	v, err := findDraft(l, l.Actor, in.Draft)
	if err != nil {
		return p, err
	}
	own, err := standing(l, v.Person)
	if err != nil {
		return p, err
	}
	v.Past = prose.WithPast(own.Past, prose.PastClauses(v.Past))
	v.Allergies = withAllergens(own.Allergies, prose.AllergyClauses(v.Allergies))
	p.Draft, p.At, p.Person, p.Fields, p.First = in.Draft, v.At, v.Person, fields(&v.Words), firstVisitChoice()
	p.First.Options[0].Checked = v.First
	l.Saw(v.Person, 1)
	p.Name, err = nameOf(l, v.Person)
	return p, err
}

// Frame leads back to the chart.
func (p DraftPage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

// adoptMoved drops from a draft's review the allergies that the saved note now states.
func adoptMoved(d *care.Deed, draft care.ID, n *chart.Note) error {
	v, err := care.ReadOrNone(d, AllergyReviewKind, draft)
	if err != nil {
		return err
	}
	if len(v.Items) == 0 {
		return nil
	}
	stated := prose.AllergyClauses(n.Allergies)
	v.Items = slices.DeleteFunc(v.Items, func(x ReviewedAllergy) bool { return prose.ContainsWording(stated, x.Words) })
	return v.write(d)
}

// draftOf finds the draft of a refiled note: it was the first write of the retraction's Change.
func draftOf(r protocol.Reader, note protocol.Ref) (Draft, error) {
	history, err := r.History(care.RetractionRef(note))
	if err != nil {
		return Draft{}, fmt.Errorf("find the refiled note: %w", err)
	}
	for _, h := range history {
		draft, err := care.ReadOrNone(r, DraftKind, protocol.Rev{Position: h.Position}.ID())
		if err != nil {
			return Draft{}, err
		}
		if draft.Person != "" {
			return draft, nil
		}
	}
	return Draft{}, nil
}
