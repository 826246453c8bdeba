package payment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// A task's ID is one of these and its payment's number.
const (
	refundTaskPrefix   care.ID = "cash-refund-"
	claimTaskPrefix    care.ID = "insurance-"
	reversalTaskPrefix care.ID = "reversed-"
)

// None follows a move: the money is in the drawer of the station that took it.
func (b Books) taskTypes(roster []care.Service) care.TaskTypeList {
	// Any other change of a price reaches the tasks through the order, which the county then revises.
	reads := []protocol.Kind{billing.KindOrder, billing.KindPayment, billing.KindRefund, billing.KindSale, billing.KindPayInstruction}
	for _, source := range b {
		reads = append(reads, source.Kind)
	}
	terms := termsTask
	terms.OpenWhile = care.TaskRule{
		Reads: append([]protocol.Kind{billing.KindClaimTerms, billing.KindClaimAnswer, chart.KindVisitNote}, reads...),
		Result: func(r protocol.Reader, id care.ID, t care.Task) (string, error) {
			return b.termsSettled(r, roster, id, t)
		},
	}
	refund := care.TaskType{
		Reason:     "cash-refund",
		Label:      "待退款",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{billing.OrderPath("{id}")},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
		Sides:      paidTwice,
		OpenWhile:  care.TaskRule{Reads: reads, Result: b.cashReturned},
	}
	claim := care.TaskType{
		Reason:     "insurance",
		Label:      "医保结算跟进",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{billing.OrderPath("{id}")},
		Within:     7 * 24 * time.Hour,
		OpensChart: true,
		OpenWhile:  care.TaskRule{Reads: reads, Result: b.claimSettled},
	}
	return care.TaskTypeList{refund, claim, terms}
}

func settledIf(done bool) string {
	if done {
		return "settled"
	}
	return ""
}

// claimSettled ends the task of a refused or reversed claim, or of an own share. A station can tell only the last.
func (b Books) claimSettled(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	v, err := b.Invoice(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if r.Site() != protocol.County {
		return settledIf(t.Fen != 0 && v.Insured && v.Due == 0), nil
	}
	for i := range v.Payments {
		switch p := &v.Payments[i]; id {
		case reversalTaskPrefix + p.Number:
			return settledIf(!unclaimed(v, p)), nil
		case claimTaskPrefix + p.Number:
			refused, err := claimRefused(r, v, p)
			if err != nil {
				return "", err
			}
			shareDue := v.Insured && v.Payable()
			return settledIf(p != v.LastClaim() || !refused && !shareDue), nil
		}
	}
	return "", nil
}

// cashReturned ends the task of a payment without a surplus. A station also needs the refund, since the cause of the
// surplus may not have arrived there yet.
func (b Books) cashReturned(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	v, err := b.Invoice(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if r.Site() == protocol.County {
		payment := care.ID(strings.TrimPrefix(string(id), string(refundTaskPrefix)))
		known := slices.ContainsFunc(v.Payments, func(p billing.Payment) bool { return p.Number == payment })
		return settledIf(known && v.Surplus[payment] == 0), nil
	}
	sinceOpened := func(f billing.Refund) bool { return f.Method.AtCounter() && !f.At.Before(t.Opened) }
	return settledIf(t.Fen != 0 && v.ByPayer().ToRefund == 0 && slices.ContainsFunc(v.Refunds, sinceOpened)), nil
}

// paidTwice lists the payments of an order that two sites collected. A refund for a cancellation has no sides.
func paidTwice(l *care.Look, _ care.ID, t care.Task) (sides []care.CrossingSide, _ error) {
	v, err := billing.InvoiceOf(care.Unmasked(l), l.Roster(), t.About.ID)
	if err != nil {
		return nil, err
	}
	for _, p := range v.Payments {
		if p.Received() > 0 {
			sides = append(sides, care.CrossingSide{Site: p.Site, By: p.By, At: p.At, Did: "收款", What: "¥" + p.Received().Yuan()})
		}
	}
	if v.Owed == 0 || !slices.ContainsFunc(sides, func(s care.CrossingSide) bool { return s.Site != t.Site }) {
		return nil, nil
	}
	return sides, nil
}
