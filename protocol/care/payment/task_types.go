package payment

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
)

// None follows a move: the money is in the drawer of the station that took it.
var taskTypes = care.TaskTypeList{
	{
		Reason:     "cash-refund",
		Label:      "待退款",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{care.OrderPath("{id}")},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
		Sides:      paidTwice,
	},
	{
		Reason:     "insurance",
		Label:      "医保结算跟进",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{care.OrderPath("{id}")},
		Within:     7 * 24 * time.Hour,
		OpensChart: true,
	},
	termsTask,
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
