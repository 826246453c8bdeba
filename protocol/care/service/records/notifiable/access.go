package notifiable

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// protectedPart finds the note, card or filing that makes a report specially protected, or nil.
func protectedPart(r protocol.Reader, id care.ID) (*protocol.Head, error) {
	for _, kind := range []protocol.Kind{chart.KindVisitNote, KindCard, KindFiling} {
		rec, err := r.Get(protocol.Ref{Kind: kind, ID: id})
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		head := care.StrictestHead(&rec)
		protected, err := care.IsProtected(r, head)
		if err != nil {
			return nil, err
		}
		if protected {
			return head, nil
		}
	}
	return nil, nil
}

// exists is false for a card whose note was withdrawn before anybody filed it: the card goes with the note.
func (p *report) exists() bool {
	if p.withdrawn {
		return p.person != "" && !p.filing.At.IsZero()
	}
	return len(p.diseases) > 0 || !p.card.At.IsZero() || p.leftover
}

func (p *report) hasOpenTask(r protocol.Reader) (bool, error) {
	if p.note.Diagnosis == "" {
		return false, nil
	}
	tasks, err := cardTask.List(r, "")
	return slices.ContainsFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.About.ID == p.id }), err
}

// mayComplete reports whether somebody who has located the report gets its form.
func (p *report) mayComplete(who care.Actor) bool {
	return len(p.diseases) > 0 || p.leftover || p.mayReportByHand(who)
}

// mayReportByHand is true of a note's author alone: a card needs no consent, and must not be a way into any other note.
func (p *report) mayReportByHand(who care.Actor) bool {
	return p.note.Diagnosis != "" && who.ID == p.note.By
}

// concerns narrows the access exception of county doctors. A waiting card is its filers' and, unless it is protected,
// its township's. An urgent one, and one without a filer, is listed for all, so that it is not lost.
func (p *report) concerns(r protocol.Reader, who care.Actor) (bool, error) {
	switch {
	case who.Role != care.CountyDoctor, who.ID == p.doctor, who.ID == p.filing.By:
		return true, nil
	case !p.awaitsTownship():
		return false, nil
	case len(p.filers) == 0, slices.Contains(p.filers, who.ID), p.urgent():
		return true, nil
	case p.protected != nil:
		return false, nil
	}
	township, err := care.TownshipOf(r, p.site)
	if err != nil {
		return false, err
	}
	member, err := care.ReadOrNone(r, care.StaffKind, who.ID)
	return township != "" && member.Organisation == township, err
}

func notYours() error {
	return protocol.Refuse("not-notifiable", "这份病历没有要您处理的传染病报告卡").Offer(listPath)
}

// locate reads a report that concerns somebody, unmasked. Show nothing of it before needOpening.
func locate(r protocol.Reader, who care.Actor, id care.ID) (p report, err error) {
	if !id.Valid() {
		return p, notYours()
	}
	if p, _, err = load(care.Unmasked(r), id); err != nil {
		return p, err
	}
	if !p.exists() {
		if p.leftover, err = p.hasOpenTask(r); err != nil {
			return p, err
		}
		if !p.leftover && !p.mayReportByHand(who) {
			return p, notYours()
		}
		if err := p.readAccess(care.Unmasked(r)); err != nil {
			return p, err
		}
	}
	if p.site != r.Site() { // a station that only treats a visitor does not read their other cards
		if err := care.NeedChart(r, p.person); err != nil {
			return p, err
		}
	}
	concerned, err := p.concerns(r, who)
	if err != nil {
		return p, err
	}
	if !concerned {
		return p, notYours()
	}
	if p.isFiler(who) {
		p.opened, err = care.RecordOpened(r, who.ID, p.person, id)
	}
	return p, err
}

func (p *report) isFiler(who care.Actor) bool {
	return who.Role == care.CountyDoctor && slices.Contains(p.filers, who.ID)
}

func (p *report) needOpening(r protocol.Reader, who care.Actor) error {
	if p.protected == nil || p.opened {
		return nil
	}
	err := care.NeedOpening(r, who, p.protected)
	treats := who.Role != care.CountyDoctor || who.ID == p.doctor
	no, refused := protocol.AsRefusal(err)
	if refused && treats && p.completed() { // a doctor who has just saved it lands here
		return protocol.Refuse(no.Code, "报告卡已保存。这份资料受特别保护，打开前请写明原因").Offer(no.Next)
	}
	if !refused || treats {
		return err
	}
	// The usual refusal leads to a page about the patient.
	return protocol.Refuse("special", "这张报告卡要由直报员写明原因后打开。没有直报员时，请业务主管马上指定").Offer(listPath)
}

func find(r protocol.Reader, who care.Actor, id care.ID) (report, error) {
	p, err := locate(r, who, id)
	if err != nil {
		return p, err
	}
	return p, p.needOpening(r, who)
}

// OpeningInput is the input of notifiable.open.
type OpeningInput struct {
	Note care.ID `json:"note"`
	Why  string  `json:"reason"` // the filing form on the same page has a "why"
}

// Check implements care.Checked.
func (in OpeningInput) Check() error { return care.CheckReason(in.Why, "reason") }

func openCard(d *care.Deed, in OpeningInput) error {
	p, err := locate(d, d.Actor, in.Note)
	if err != nil {
		return err
	}
	if !p.isFiler(d.Actor) {
		return notYours()
	}
	return care.OpenRecord(d, p.person, p.id, in.Why)
}
