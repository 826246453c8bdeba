package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/consult"
)

// consultations connects the consult service to those that keep the patient's record.
func consultations() care.Service {
	chart := consult.Chart{
		Attach:    media.Attach,
		Attached:  media.Attached,
		Report:    report.Excerpt,
		Reading:   vitalsigns.Excerpt,
		WriteNote: writeNote,
		History:   noteHistory,
		Held:      record.HeldTable,
		OrderForm: renewalOrders,

		VisitOrderForm: visitOrders,
		SigningLock:    signature.OwnLock,

		WriteFollowOnNote: func(d *care.Deed, id, person care.ID, t consult.NoteText) error {
			return record.FileFollowOn(d, id, person, record.Words(t))
		},
		WriteProtectedNote: func(d *care.Deed, id, person care.ID, t consult.NoteText) error {
			return record.FileProtected(d, id, person, record.Words(t))
		},
	}
	return consult.WithSigning(consult.WithOrders(chart, prescription.Prescribe), chart, signature.SignAsAuthor)
}

func visitOrders(l *care.Look, person care.ID) (any, error) {
	ports := visitPorts()
	orders, err := ports.Orders(l, person, "", visit.FormStart{})
	if err != nil {
		return nil, err
	}
	return ports.Embedded(l, person, orders)
}

// visitSignatures adds the decision after a teleconsultation to the signatures of the note that has its ID.
func visitSignatures(l *care.Look, refs ...protocol.Ref) (any, error) {
	decision := consult.DecisionKind.Ref(refs[len(refs)-1].ID)
	decided, err := care.Exists(l, decision)
	if err != nil {
		return nil, err
	}
	if decided {
		refs = append(refs, decision)
	}
	return signature.BatchOf(l, refs...)
}

func noteHistory(l *care.Look, person care.ID) (t consult.NoteText, _ error) {
	fields, _, err := record.VisitFields(l, person)
	for _, f := range fields {
		switch f.Name {
		case "past":
			t.Past = f.Value
		case "allergies":
			t.Allergies = f.Value
		}
	}
	return t, err
}

func renewalOrders(l *care.Look, person care.ID, wanted []chart.MedicationStatement, days int) (any, error) {
	orders, err := prescription.RenewalFormForDays(l, person, wanted, days)
	if err != nil {
		return nil, err
	}
	return visitPorts().Embedded(l, person, orders)
}

func writeNote(d *care.Deed, id, person care.ID, t consult.NoteText) error {
	return record.File(d, id, person, record.Words(t))
}
