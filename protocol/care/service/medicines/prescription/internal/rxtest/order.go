package rxtest

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// ActCompose is the action that the order form posts.
const ActCompose protocol.ActionName = "prescription.compose"

// Composed is the input of ActCompose.
type Composed struct {
	Note         care.ID            `json:"note"`
	Prescription care.ID            `json:"prescription,omitempty"`
	Revision     string             `json:"revision,omitempty"`
	Order        prescription.Order `json:"rx"`
}

// FaceToFace are the usual terms: the patient is present, and was asked about allergies.
var FaceToFace = chart.PrescriptionTerms{Where: rx.Here, Asked: true, Valid: 1}

// Because is FaceToFace with the prescriber's reason.
func Because(why string) chart.PrescriptionTerms {
	terms := FaceToFace
	terms.Why = why
	return terms
}

// InPerson is the input of prescription.settle, which the signing page posts, with the usual terms.
func InPerson(id care.ID) prescription.Settled {
	return prescription.Settled{Prescription: id, PrescriptionTerms: FaceToFace}
}

// OralLine is a row of the order form. It names its medicine by ID, which NewOrder replaces with a label.
func OralLine(medicine care.ID, dose protocol.Decimal, often string, days int) prescription.Entry {
	return prescription.Entry{Dosage: chart.Dosage{Medicine: medicine, Dose: dose, Route: "1", Often: often, Days: days}}
}

// NewOrder is the order form of a new prescription.
func NewOrder(at *caretest.Site, note care.ID, terms chart.PrescriptionTerms, lines ...prescription.Entry) Composed {
	in := Composed{Note: note, Order: prescription.Order{PrescriptionTerms: terms}}
	rows := []*prescription.Entry{&in.Order.Line1, &in.Order.Line2, &in.Order.Line3, &in.Order.Line4, &in.Order.Line5}
	for i, line := range lines {
		line.Medicine = care.ID(at.MedicineLabel(line.Medicine))
		*rows[i] = line
	}
	return in
}

// ChangedOrder is the order form of a saved prescription, with its terms and other lines.
func ChangedOrder(at *caretest.Site, id care.ID, lines ...prescription.Entry) Composed {
	var saved chart.Prescription
	var rec protocol.Record
	at.Look(func(r protocol.Reader) (err error) {
		saved, rec, err = rx.Find(r, id)
		return err
	})
	in := NewOrder(at, saved.Note, saved.PrescriptionTerms, lines...)
	in.Prescription, in.Revision = id, rec.Head().String()
	return in
}

// NoteAt has a doctor write a note of diabetes.
func NoteAt(at *caretest.Site, who protocol.Actor, person care.ID) care.ID {
	return at.Do(who, "people.note", chart.Note{Person: person, NoteText: chart.NoteText{Diagnosis: "2型糖尿病", Code: "E11.9"}}).About.ID
}

// Prescribe has Doctor save a prescription from a note at V01, face to face.
func (v *Village) Prescribe(note care.ID, lines ...prescription.Entry) care.ID {
	v.T.Helper()
	return v.PrescribeOn(FaceToFace, note, lines...)
}

// PrescribeOn is Prescribe with other terms.
func (v *Village) PrescribeOn(terms chart.PrescriptionTerms, note care.ID, lines ...prescription.Entry) care.ID {
	v.T.Helper()
	return v.V01.Do(Doctor, ActCompose, NewOrder(v.V01, note, terms, lines...)).About.ID
}

// DraftAt has a doctor write a note, and save a prescription from it, face to face.
func (v *Village) DraftAt(at *caretest.Site, who protocol.Actor, person care.ID, lines ...prescription.Entry) care.ID {
	v.T.Helper()
	return at.Do(who, ActCompose, NewOrder(at, NoteAt(at, who, person), FaceToFace, lines...)).About.ID
}

// Revise has Doctor replace the lines of a saved prescription.
func (v *Village) Revise(at *caretest.Site, id care.ID, lines ...prescription.Entry) {
	v.T.Helper()
	at.Do(Doctor, ActCompose, ChangedOrder(at, id, lines...))
}

// Metformin is a line for a week.
func Metformin() prescription.Entry { return OralLine("metformin", "0.5", "bid", 7) }

// HerbOrder is the order form's herbal part and its terms.
type HerbOrder struct {
	Note care.ID
	prescription.OrderedFormula
	chart.PrescriptionTerms
}

// Form is the input of ActCompose.
func (h HerbOrder) Form() Composed {
	return Composed{Note: h.Note, Order: prescription.Order{Herbal: h.OrderedFormula, PrescriptionTerms: h.PrescriptionTerms}}
}

// ViewOrderForm stands in for the visit page, and shows its prescription.OrderForm.
const ViewOrderForm protocol.ActionName = "people.order-form"

// OrderFormInput is the input of ViewOrderForm.
type OrderFormInput struct {
	Person care.ID `json:"person"`
	Note   care.ID `json:"note"`
}

func orderFormView() care.View {
	view := care.View{Name: ViewOrderForm, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	return care.Show(view, func(l *care.Look, in OrderFormInput) (prescription.OrderForm, error) {
		l.Saw(in.Person, 1)
		form, err := prescription.VisitForm(l, medicine.Judge, in.Person, in.Note, prescription.FormStart{})
		if err != nil {
			return prescription.OrderForm{}, err
		}
		return *form, nil
	})
}
