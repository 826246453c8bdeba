package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/notifiable"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/referral"
)

// visits connects the visit page to the services whose forms it combines.
func visits() care.Service {
	s := visit.Service(visitPorts())
	s.Contributes = append(s.Contributes, handover.Orders{Write: adviceForm, Adopt: adoptionForm, Signed: prescription.SignedOrders})
	s.Contributes = append(s.Contributes, record.Signatures{Exists: signature.Exists})
	return s
}

func adviceForm(l *care.Look, person care.ID, draft []handover.Line) (any, error) {
	orders, err := prescription.AdviceForm(l, person, draft)
	if err != nil {
		return nil, err
	}
	p, err := visitPorts().Embedded(l, person, orders)
	p.Sets = nil
	return p, err
}

func adoptionForm(l *care.Look, person care.ID, a *handover.Advice) (any, error) {
	orders, err := prescription.VisitForm(l, medicine.Judge, person, "", prescription.FormStart{})
	if err != nil {
		return nil, err
	}
	if err := orders.Adopt(l, person, a); err != nil {
		return nil, err
	}
	return visitPorts().Embedded(l, person, orders)
}

func visitPorts() visit.Ports {
	return visit.Ports{
		NoteForm: record.VisitFields,
		Note:     record.VisitNote,
		Warning:  record.NoteWarning,
		Held:     record.HeldTable,
		Readings: vitalsigns.TodaysReadings,
		Orders: func(l *care.Look, person, note care.ID, start visit.FormStart) (visit.Orders, error) {
			return prescription.VisitForm(l, medicine.Judge, person, note, prescription.FormStart(start))
		},
		Signing:  visitSignatures,
		Sections: visitSections,

		Vitals:   vitalsigns.VisitFields(record.VitalsField),
		Quote:    prescription.QuoteView,
		Patients: identity.SuggestPatients,
		Measured: measuredToday,
		Monitor:  vitalsigns.Rooms{},
		Progress: visitProgress,
		SetLines: setLines,
		Propose: func(r protocol.Reader, l visit.SetLine) (any, error) {
			return prescription.Propose(r, l.Dosage, l.Unit, l.Group, l.Rate)
		},
		SharedSets: sharedSets,
		SetFormula: func(r protocol.Reader, person, note care.ID) (*visit.SetFormula, error) {
			f, err := prescription.FormulaOf(r, person, note)
			return (*visit.SetFormula)(f), err
		},
	}
}

func visitSections(l *care.Look, person, note care.ID) (s visit.Sections, err error) {
	if s.Checkout, err = prescription.CheckoutForm(l, medicine.Judge, person, note); err != nil {
		return s, err
	}
	if s.Treatment, err = prescription.TreatmentSection(l, medicine.Judge, person, note); err != nil {
		return s, err
	}
	closing, err := consult.ClosingOf(l, note)
	if err != nil {
		return s, err
	}
	if closing != nil {
		s.Closing = closing
	}
	if s.Tests, err = order.OfVisit(l, note); err != nil {
		return s, err
	}
	if s.Referrals, err = referral.OfVisit(l, note); err != nil {
		return s, err
	}
	if s.Teleconsult, err = consult.OffersTeleconsult(l); err != nil {
		return s, err
	}
	s.Notice, err = notifiable.Notice(l, note)
	return s, err
}

func measuredToday(r protocol.Reader) (out []visit.Arrival, _ error) {
	found, err := vitalsigns.MeasuredToday(r)
	for i := range found {
		out = append(out, visit.Arrival{Person: found[i].Person, At: found[i].ObservedAt})
	}
	return out, err
}

func visitProgress(l *care.Look, person, note care.ID) (visit.Progress, error) {
	v, err := prescription.ReadVisit(l, medicine.Judge, signature.Exists, person, note)
	return visit.Progress(v), err
}

func setLines(r protocol.Reader, person, note care.ID) (out []visit.SetLine, _ error) {
	lines, err := prescription.LinesOf(r, person, note)
	for _, l := range lines {
		out = append(out, visit.SetLine{Dosage: l.Dosage, Unit: l.Unit, Group: l.Group, Rate: l.Rate, Strength: l.Strength})
	}
	return out, err
}
