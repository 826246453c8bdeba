package consult

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
)

// chooseLater is the Renew.Place of a patient who picks the place, or a delivery, once the prescription is ready.
const chooseLater care.ID = "later"

// renewingSubjects are the departments that renew common chronic medicines, in order of preference: internal medicine,
// general practice, cardiology and endocrinology. renewingFor has left paediatrics only to a child.
var renewingSubjects = []string{paediatrics, "03", "02", "03.04", "03.07"}

// proposedDoctor is the doctor of the last renewal, else one of a suitable department, else nobody.
func proposedDoctor(doctors []DoctorCard) care.ID {
	if len(doctors) > 0 && doctors[0].Last {
		return doctors[0].id
	}
	for _, subject := range renewingSubjects {
		if at := slices.IndexFunc(doctors, func(d DoctorCard) bool { return d.subject == subject }); at >= 0 {
			return doctors[at].id
		}
	}
	return ""
}

// usualPlace is where the patient last chose to collect. Nothing else is proposed, since no default may
// favour a seller. A protected prescription's place could give the condition away.
func usualPlace(r protocol.Reader, person care.ID) (care.ID, error) {
	const searched = 20
	q := chart.PrescriptionsByPerson.For(person).NewestFirst()
	recent, _, err := care.First(care.WithoutProtected(r), chart.PrescriptionKind, q, searched) // an older one is no habit
	if err != nil {
		return "", err
	}
	for _, f := range recent {
		choice, err := care.ReadOrNone(r, medicationrequest.PharmacyChoiceKind, f.Ref.ID)
		switch {
		case err != nil:
			return "", err
		case choice.Shipment != "":
			return chooseLater, nil
		case choice.Place != "":
			return choice.Place, nil
		}
	}
	return chooseLater, nil
}

func (p *renewPage) proposePlace(r protocol.Reader) (err error) {
	if p.Place, err = usualPlace(r, p.Person); err != nil {
		return err
	}
	p.Places, err = nearPlaces(r, p.Person, p.Doctor, p.Place)
	dispenses := func(o care.Found[care.Organisation]) bool {
		return o.Ref.ID == p.Place && o.Value.Handover == ""
	}
	if !slices.ContainsFunc(p.Places, dispenses) {
		p.Place = chooseLater
	}
	return err
}

// FirstStep is the confirmation if the proposal is complete and repeats nothing.
func (p renewPage) FirstStep() string {
	ticked := slices.ContainsFunc(p.Medicines, func(m UsualMedicine) bool { return m.Proposed })
	repeats := p.Repeat != "" || slices.ContainsFunc(p.Medicines, func(m UsualMedicine) bool { return m.Renewed })
	switch {
	case len(p.Medicines) == 0:
		return "describe"
	case ticked && p.Documented && !repeats:
		return "confirm"
	}
	return "medicines"
}
