package visit

import (
	"cmp"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
)

type noteInput struct {
	Note care.ID `json:"note"`
	Open bool    `json:"open,omitzero"` // the order form
	FormStart

	Saved    bool    `json:"saved,omitzero"`     // just now, in a team
	Referral care.ID `json:"referral,omitempty"` // a letter that is signed with the visit
}

// RedirectPath is the page that the host opens instead.
func (p Page) RedirectPath() string { return p.redirect }

// leadOn goes to the visit's next step: back to the waiting list while tests are done, and to the order form once their
// results are in.
func (p *Page) leadOn(in noteInput) {
	nothingToRead := len(p.Prompts) == 0 && p.Warning == nil && p.Sections.Notice == nil
	if in.Saved && p.Progress.Next == bedside.EnterResult && nothingToRead {
		p.redirect = "/"
	}
	prescribed := len(p.Orders.Records())+len(p.Progress.Medicines) > 0
	if p.Progress.Status.Text == bedside.ResultTask.Label && !prescribed {
		p.Editing = true
	}
}

// toSign lists the visit's records, with the note last.
func (p *Page) toSign(l *care.Look, in noteInput) ([]protocol.Ref, error) {
	refs := p.Orders.Records()
	if in.Referral.Valid() {
		ref := protocol.Ref{Kind: "referral", ID: in.Referral}
		letter, err := l.Get(ref)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		if err == nil && letter.Head().Subject == p.Person {
			consented, err := care.Consented(l, p.Person, care.ConsentHealth)
			if err != nil {
				return nil, err
			}
			if !consented { // a prescription cannot be signed, and must not hold up an emergency's letter
				refs = nil
			}
			refs, p.Referral = append(refs, ref), in.Referral
		}
	}
	return append(refs, chart.VisitNoteKind.Ref(in.Note)), nil
}

// Embedded is the body of the templates "visit/assets" and "visit/order", for another service's form.
func (ports Ports) Embedded(l *care.Look, person care.ID, orders Orders) (Page, error) {
	p := Page{Person: person, Orders: orders}
	err := ports.addPrescribing(l, &p)
	return p, err
}

// addStatic adds what lies outside the page's live region.
func (ports Ports) addStatic(l *care.Look, p *Page) (err error) {
	if p.Prompts, err = chart.SummaryPrompts(l, p.Person, "/visit/note/"+string(p.Note)); err != nil {
		return err
	}
	if p.Warning, err = ports.Warning(l, p.Note); err != nil {
		return err
	}
	return ports.addPrescribing(l, p)
}

// review shows what was saved, with the prescribing checks, and takes the signature.
func (ports Ports) review() care.View {
	v := care.View{Name: "visit.review", Reads: 5, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in noteInput) (p Page, err error) {
		p.Note, p.Editing = in.Note, in.Open
		if p.Person, p.Content, err = ports.Note(l, in.Note); err != nil {
			return p, err
		}
		p.Content.Title = "门诊病历"
		if !l.Repainting() {
			if err := ports.addStatic(l, &p); err != nil {
				return p, err
			}
		}
		if p.Orders, err = ports.Orders(l, p.Person, in.Note, in.FormStart); err != nil {
			return p, err
		}
		if p.Sections, err = ports.Sections(l, p.Person, in.Note); err != nil {
			return p, err
		}
		if l.Site() != protocol.County {
			if p.Progress, err = ports.Progress(l, p.Person, in.Note); err != nil {
				return p, err
			}
		}
		note, rec, err := care.Read(l, chart.VisitNoteKind, in.Note)
		if err != nil {
			return p, err
		}
		if note.By != l.Actor.ID {
			author, err := care.ReadOrNone(l, care.StaffKind, note.By)
			p.Author = cmp.Or(author.Name, string(note.By))
			return p, err
		}
		p.Uncoded, p.Conclusion = note.Code == "", &conclusion{rec.Head().String(), note.NoteText}
		if err := p.addCall(l); err != nil {
			return p, err
		}
		p.leadOn(in)
		refs, err := p.toSign(l, in)
		if err != nil {
			return p, err
		}
		p.Signing, err = ports.Signing(l, refs...)
		return p, err
	})
}
