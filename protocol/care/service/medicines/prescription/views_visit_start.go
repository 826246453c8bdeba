package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// copyCancelled fills an empty form with a cancelled prescription of the same visit. Saving it makes a new one.
func (s FormStart) copyCancelled(l *care.Look, current, formula *rx.Case) error {
	if s.Copy == "" {
		return nil
	}
	c, err := rx.Read(l, s.Copy)
	if err != nil {
		return err
	}
	target := current
	if c.Formula != nil {
		target = formula
	}
	if c.Note != current.Note || c.State != medicationrequest.Stopped || target.ID != "" {
		return nil
	}
	if target.Lines, err = administration.WithoutPositive(l, &c); err != nil {
		return err
	}
	target.Formula = c.Formula
	if current.ID == "" {
		current.PrescriptionTerms = c.PrescriptionTerms
	}
	if !safety.HasOwnReason(&current.Prescription) { // a stock reason covers renewed lines, and these are typed
		current.Why = ""
	}
	return nil
}

// offerRewrite leads the prescriber back to a visit that can still take a prescription.
func (p *SheetPage) offerRewrite(l *care.Look, c *rx.Case) {
	if c.By != l.Actor.ID || c.Site != l.Site() || l.Now().Sub(c.At) > rx.NoteValidity {
		return
	}
	visit := "/visit/note/" + string(c.Note)
	if l.Site() != protocol.County {
		p.Back = visit
	}
	if c.State != medicationrequest.Handed && p.Edit == nil {
		p.Rewrite = visit + "?open=true&copy=" + string(c.ID)
	}
}

// omitChargedFee keeps the visit fee out of the form's total if the day already has one.
func (f *OrderForm) omitChargedFee(l *care.Look, person, note care.ID) (err error) {
	if f.Treatments.Charged || l.Site() == protocol.County {
		return nil
	}
	visit := chart.Note{Person: person, Site: l.Site(), At: l.Now()}
	if note != "" {
		if visit, err = care.ReadOrNone(l, chart.VisitNoteKind, note); err != nil {
			return err
		}
	}
	f.Treatments.Charged, err = counter.FeeCharged(l, &visit)
	return err
}
