package payment

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// None follows a move: the money is in the drawer of the station that took it.
func (b Books) taskTypes() care.TaskTypeList {
	refund := care.TaskType{
		Reason:     "cash-refund",
		Label:      "待退款",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{care.OrderPath("{id}")},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
		Sides:      paidTwice,
		OpenWhile:  care.TaskRule{Reads: []protocol.Kind{care.KindRefund}, Result: b.cashReturned},
	}
	claim := care.TaskType{
		Reason:     "insurance",
		Label:      "医保结算跟进",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{care.OrderPath("{id}")},
		Within:     7 * 24 * time.Hour,
		OpensChart: true,
		OpenWhile:  care.TaskRule{Reads: []protocol.Kind{care.KindPayment}, Result: b.shareCollected},
	}
	return care.TaskTypeList{refund, claim, termsTask}
}

// shareCollected lets a station close the task to collect an own share without an uplink. The county has followUpClaims.
func (b Books) shareCollected(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if t.Fen == 0 || r.Site() == protocol.County {
		return "", nil
	}
	v, err := b.Invoice(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if v.Insured && v.Due == 0 {
		return "settled", nil
	}
	return "", nil
}

// cashReturned is shareCollected for a refund. Having no surplus is not enough: its cause may not have arrived yet.
func (b Books) cashReturned(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if t.Fen == 0 || r.Site() == protocol.County {
		return "", nil
	}
	v, err := b.Invoice(r, t.About.ID)
	if err != nil {
		return "", err
	}
	sinceOpened := func(f care.Refund) bool { return f.Method.AtCounter() && !f.At.Before(t.Opened) }
	if v.ByPayer().ToRefund == 0 && slices.ContainsFunc(v.Refunds, sinceOpened) {
		return "settled", nil
	}
	return "", nil
}

// paidTwice lists the payments of an order that two sites collected. A refund for a cancellation has no sides.
func paidTwice(l *care.Look, _ care.ID, t care.Task) (sides []care.CrossingSide, _ error) {
	v, err := care.InvoiceOf(care.Unmasked(l), l.Roster(), t.About.ID)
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
