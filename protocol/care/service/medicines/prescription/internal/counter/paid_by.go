package counter

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// paidBy is the cell that says how a sale is paid. Sale.Paid is only the button that was pressed: an entry may since have
// been voided, a debt collected or a claim settled, which the order's account knows.
func paidBy(l *care.Look, s *billing.NetSale) (screen.Cell, error) {
	labels, err := currentMethods(l, s)
	if err != nil {
		return screen.Cell{}, fmt.Errorf("read payments of a sale: %w", err)
	}
	if len(labels) == 0 {
		labels = []string{care.WordOf(payments, s.Paid)}
	}
	return list.Lines(labels, func(label string) screen.Cell { return screen.Cell{Text: label} }), nil
}

// currentMethods gives zh-CN labels. It gives none if the sale's own method stands, or the account is not at this site.
func currentMethods(l *care.Look, s *billing.NetSale) (labels []string, _ error) {
	if s.Order == "" || s.Paid == billing.SoldFree || s.Paid == unbooked {
		return nil, nil
	}
	r := care.Unmasked(l)
	v, err := billing.InvoiceOf(r, l.Roster(), s.Order)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	balance := v.ByPayer()
	forInsurer := s.Paid == billing.SoldInsurance && balance.Awaiting+balance.Unclaimed > 0
	if v.Insured || forInsurer {
		return []string{care.WordOf(payments, billing.SoldInsurance)}, nil
	}
	standing := slices.DeleteFunc(slices.Clone(v.Payments), func(p billing.Payment) bool {
		return p.State != billing.PaymentPaid || p.Method == billing.PayInsurance || p.Discount || voided(v, &p, s)
	})
	chosen := func(p billing.Payment) bool { return string(p.Method) == s.Paid && takenWith(&p, &s.Sale) }
	if s.Paid == Prepaid || slices.ContainsFunc(standing, chosen) {
		return nil, nil
	}
	for _, id := range v.Sales {
		other, err := care.ReadOrNone(r, billing.SaleKind, id)
		if err != nil {
			return nil, err
		}
		if id != s.ID {
			standing = slices.DeleteFunc(standing, func(p billing.Payment) bool { return takenWith(&p, &other) })
		}
	}
	for _, p := range standing {
		if label := methodLabel(p.Method); !p.At.Before(s.At) && !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	if balance.Owed > 0 {
		labels = append(labels, care.WordOf(payments, billing.SoldOnAccount))
	}
	return labels, nil
}

// takenWith reports whether a payment was entered by the checkout that made a sale.
func takenWith(p *billing.Payment, s *billing.Sale) bool {
	return p.Site == s.Site && p.At.Equal(s.At)
}

// voided reports whether a payment was reversed whole before anything of the sale came back. A payment that a return
// refunds is still how the sale was paid.
func voided(v *billing.Invoice, p *billing.Payment, s *billing.NetSale) bool {
	return slices.ContainsFunc(v.Refunds, func(back billing.Refund) bool {
		beforeReturns := len(s.Returns) == 0 || back.At.Before(s.Returns[0].At)
		return back.Payment == p.Number && back.Fen == p.Fen && beforeReturns
	})
}

func methodLabel(m billing.PayMethod) string {
	switch {
	case m.AtCounter():
		return counterMethods[m]
	case m == billing.PayWriteOff:
		return "欠款核销"
	}
	return care.WordOf(payments, Prepaid)
}
