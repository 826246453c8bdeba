package paper

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// What is filled in by hand.
const (
	signatureBlank = "____________"
	payerUnknown   = "□医保 □自费 □其他"
)

// paperHeader states the age and the urgency that were signed.
func paperHeader(r protocol.Reader, c *rx.Case) (parts.PaperHeader, error) {
	h, err := parts.ReadPaperHeader(r, c.Person, c.Note, c.At)
	h.Age, h.Urgent, h.Number = cmp.Or(parts.PaperAge(c.Age), h.Age), c.Urgent, cmp.Or(h.Number, signatureBlank)
	return h, err
}

func paperFacts(h parts.PaperHeader, c *rx.Case) [][2]string {
	return h.Facts([][2]string{
		{"证件号", h.Patient.Document.Masked()}, {"日期", rx.DayOf(c.At)},
		{"有效期到", rx.DayOf(c.Until().AddDate(0, 0, -1))}, {"诊断", c.Diagnosis},
	}...)
}

// UrgentVisit reports whether a visit has an emergency prescription that was not cancelled.
func UrgentVisit(r protocol.Reader, person, note care.ID) (bool, error) {
	cases, err := rx.OfNote(care.Unmasked(r), person, note)
	if _, refused := protocol.AsRefusal(err); refused { // an author reads the note after consent has ended
		return false, nil
	}
	return slices.ContainsFunc(cases, func(c rx.Case) bool { return c.Urgent && c.Stop.At.IsZero() }), err
}

// addStatutoryItems completes the 前记 and 后记 of 处方管理办法, annex 1. The system records who handed a medicine out,
// and not who prepared or checked it, so those two sign the paper.
func (c *prescriptionPaper) addStatutoryItems(out *parts.Sheet) {
	if slices.ContainsFunc(c.Balance.Lines, func(l rx.LineBalance) bool { return rx.IsClassII(&l.Entry) }) {
		out.Title += "【精二】"
	}
	out.Facts = append(out.Facts, [2]string{"费别", cmp.Or(c.payer, payerUnknown)}, [2]string{"科别", c.department})
	signatures := "调配 " + signatureBlank + "　核对 " + signatureBlank + "　发药 " + cmp.Or(c.dispenser, signatureBlank)
	out.Sections = append(out.Sections, [2]string{"调配、核对和发药", signatures})
}

// firstHandout is the earliest one that was not taken back, or nil.
func firstHandout(r protocol.Reader, c *rx.Case) (*care.Found[medicationdispense.Handout], error) {
	q := medicationdispense.HandoutsByPerson.For(c.Person).Since(administration.EarliestUse(c))
	all, err := care.All(r, medicationdispense.HandoutKind, q)
	if err != nil {
		return nil, err
	}
	for i := range all {
		if h := &all[i].Value; h.Prescription == c.ID && h.Back.IsZero() {
			return &all[i], nil
		}
	}
	return nil, nil
}

// payerOf is the 费别 of a hand-out. It stays open while something is owed that the insurer may yet be asked for.
func payerOf(l *care.Look, handout care.ID) (string, error) {
	sale, err := care.ReadOrNone(l, billing.SaleKind, handout)
	if err != nil {
		return "", err
	}
	switch {
	case sale.Order == "":
		return payerUnknown, nil
	case sale.Paid == billing.SoldFree:
		return "免费", nil
	}
	invoice, err := billing.InvoiceOf(l, l.Roster(), sale.Order)
	if errors.Is(err, protocol.ErrNotFound) {
		return payerUnknown, nil
	}
	if err != nil {
		return "", err
	}
	// A terminal's settlement that leaves everything to the patient books no payment, so only the sale tells of it.
	booked := slices.ContainsFunc(invoice.Payments, func(p billing.Payment) bool { return p.Method == billing.PayTerminal })
	atTerminal := invoice.ByPayer().Terminal > 0 || sale.Paid == billing.SoldTerminal && !booked
	switch {
	case invoice.Owed == 0 && !invoice.Insured && len(invoice.Payments) > 0:
		return "已退费", nil
	case invoice.Insured || invoice.AwaitsInsurance() || atTerminal:
		return "医保", nil
	case invoice.Due > 0 || invoice.Owed == 0:
		return payerUnknown, nil
	}
	return "自费", nil
}
