package consult

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/consultation"
)

// caseFee is the hospital's published price. Without one, or while payment is switched off, nothing is charged.
func caseFee(r protocol.Reader, hospital care.ID, t consultation.Type, mode consultation.Mode) (code string, fen care.Fen, err error) {
	base := caseTypes()[t].Price
	if open, err := care.ItemOpen(r, billing.PaymentItem); !open || base == "" {
		return "", 0, err
	}
	for _, code := range []string{base + "-" + string(mode), base} {
		p, err := care.ReadOrNone(r, billing.PriceKind, billing.PriceRef(hospital, code).ID)
		if err != nil || p.Code != "" && !p.Stopped {
			return p.Code, p.Fen, err
		}
	}
	return "", 0, nil
}

// caseCharge ignores a Stop: only the county knows whether it came before the doctor finished, and so owes a refund.
func caseCharge(r protocol.Reader, id care.ID) (billing.Charge, error) {
	c, _, err := care.Read(r, consultation.CaseKind, id)
	if err != nil {
		return billing.Charge{}, err
	}
	var errand care.Errand // the fee of a case that the patient opened is as private as the case
	if c.By != c.Person && !rulesOf(&c).StaffOnly {
		errand = care.ErrandConsult
	}
	stopped, err := care.Exists(r, consultation.StopKind.Ref(id))
	return billing.Charge{
		About:     consultation.CaseKind.Ref(id),
		Person:    c.Person,
		Payee:     c.Organisation,
		Title:     "网上诊查费",
		Path:      c.Path(),
		Errand:    errand,
		Items:     []billing.ChargeItem{{Code: c.Code, Name: rulesOf(&c).Title, Quantity: 1, Fen: c.Fen}},
		At:        c.At,
		Sites:     []protocol.Site{c.Site},
		Cancelled: c.State == consultation.Closed && c.Outcome != consultation.Completed,
		Closed:    c.Outcome != consultation.Completed && (c.State == consultation.Closed || stopped), // a served case stays payable
		Delivered: c.Outcome == consultation.Completed,
	}, err
}

// isPaid reports whether nothing is due, and whether finance staff have refunded the whole fee.
func isPaid(r protocol.Reader, c *consultation.Case) (paid, refunded bool, _ error) {
	charge, err := caseCharge(r, c.ID)
	if err != nil {
		return false, false, err
	}
	invoice, err := billing.ReadInvoice(r, charge)
	return err == nil && invoice.Due == 0, err == nil && invoice.Waived() >= c.Fen, err
}

func unpaidCases(r protocol.Reader, person care.ID) (ids []care.ID, err error) {
	cases, err := casesOf(r, person)
	for _, c := range cases {
		if c.State == consultation.Unpaid {
			ids = append(ids, c.ID)
		}
	}
	return ids, err
}
