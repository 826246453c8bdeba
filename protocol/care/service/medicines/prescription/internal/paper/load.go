package paper

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// prescriptionPaper is all that stands on a prescription's paper.
type prescriptionPaper struct {
	rx.Fulfilment
	state  status.Code
	header parts.PaperHeader

	place, department, doctor, pharmacist string
	dispenser, payer                      string // empty before the hand-out

	weight    string // in kg
	allergies string // empty if they cannot be read
	allergic  []care.ID
	skinTests []care.Found[chart.SkinTest]
	list      *rx.Reconciliation
}

// readSheet reads a prescription's paper, and lays it out.
func readSheet(l *care.Look, k *safety.Checker, c *rx.Case) (none parts.Sheet, err error) {
	p := &prescriptionPaper{}
	if p.Fulfilment, err = rx.ReadSupply(l, c); err != nil {
		return none, err
	}
	if p.state, err = p.ReadCode(l); err != nil {
		return none, err
	}
	if err := p.readPrescriber(l); err != nil {
		return none, err
	}
	if err := p.readPatient(l, k); err != nil {
		return none, err
	}
	if err := p.readHandout(l); err != nil {
		return none, fmt.Errorf("read the hand-out: %w", err)
	}
	return p.layOut(), nil
}

func (p *prescriptionPaper) readPrescriber(r protocol.Reader) (err error) {
	if p.doctor, err = forms.StaffName(r, p.By); err != nil {
		return err
	}
	if p.pharmacist, err = forms.StaffName(r, p.Review.Reviewer); err != nil {
		return err
	}
	if p.place, err = InstitutionOf(r, p.Case); err != nil {
		return err
	}
	p.department, err = care.DepartmentLabel(r, p.By)
	return err
}

func (p *prescriptionPaper) readPatient(l *care.Look, k *safety.Checker) (err error) {
	if p.header, err = paperHeader(l, p.Case); err != nil {
		return err
	}
	if p.weight = string(p.Weight); p.weight == "" && p.header.Patient.Age(p.At) < 18 {
		facts, err := chart.FactsOf(l, k.Roster, p.Person)
		if err := forms.UnlessRefusal(err); err != nil {
			return err
		}
		// The visit's vital signs have the ID of its note. A later weight did not decide these doses.
		if weight := facts.Weight; weight.Known() && weight.Source.Ref.ID == p.Note {
			p.weight = fmt.Sprintf("%g", weight.Value)
		}
	}
	if p.skinTests, err = chart.SkinTestsOf(l, p.Person); err != nil {
		return err
	}
	if p.allergic, err = k.AllergicTo(l, p.Case); err != nil {
		return err
	}
	if p.list, err = rx.ReadReconciliation(l, p.Case); err != nil {
		return err
	}
	p.allergies, err = allergyText(l, k.Roster, p.Person)
	return forms.UnlessRefusal(err)
}

func (p *prescriptionPaper) readHandout(l *care.Look) error {
	h, err := firstHandout(l, p.Case)
	if h == nil {
		return err
	}
	if p.payer, err = payerOf(l, h.Ref.ID); err != nil {
		return err
	}
	name, err := forms.StaffName(l, h.Value.By)
	p.dispenser = name + "（" + h.Value.At.In(care.Zone).Format("2006-01-02 15:04") + "）"
	return err
}
