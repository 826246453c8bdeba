package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
)

const (
	reclaimLabel  = "请重新办医保结算"
	reclaimAdvice = "费用变了，原来的医保结算整笔撤销。请重新办一次，多交的钱会退给您；不办就全部自费。"
)

// reclaimable reports that a new total has voided a settlement through the bridge. The bridge needs the resident's
// insurance code, so only they can claim again. They may do so although their own payments cover the new total.
func reclaimable(v *billing.Invoice) bool {
	voided := slices.ContainsFunc(v.Payments, func(p billing.Payment) bool { return settledByBridge(&p) && p.Fen != v.Owed })
	claimed := v.Insured || v.AwaitsInsurance() || v.ByPayer().Terminal > 0
	open := v.Owed > 0 && v.Waived() == 0 && !v.Closed && !v.Disputed && !v.Expired
	return voided && open && !claimed
}

func settledByBridge(p *billing.Payment) bool {
	return p.Method == billing.PayInsurance && !p.Direct && p.State == billing.PaymentPaid
}

// reclaimToDos is a care.ToDoList. It names no subject, because a proxy may not be entrusted with the order.
func (b Books) reclaimToDos(r protocol.Reader, person care.ID) (out []care.ToDo, _ error) {
	since := r.Now().AddDate(0, 0, -parts.ToDoDays)
	q := billing.PaymentsByPerson.For(person).Since(since)
	payments, err := care.All(r, billing.PaymentKind, q)
	if err != nil {
		return nil, err
	}
	for _, p := range payments {
		if !settledByBridge(&p.Value) {
			continue
		}
		v, err := b.Invoice(r, p.Value.Order)
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		}
		if err != nil {
			return nil, err
		}
		if reclaimable(v) {
			out = append(out, care.ToDo{Label: reclaimLabel, Icon: "shield-check", Path: billing.OrderPath(v.ID)})
		}
	}
	return out, nil
}
