package payment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// recentBills is how many of a person's visits their to-do list looks back over.
const recentBills = 20

// debtToDos is a care.ToDoList of the visits for which the patient owes a known amount. Other charges are listed with
// their care steps. The subject is the day of the bill.
func (b Books) debtToDos(r protocol.Reader, person care.ID) (out []care.ToDo, _ error) {
	for _, source := range b {
		if source.Kind != billing.KindBill {
			continue
		}
		bills, err := source.Recent(r, person)
		if err != nil {
			return nil, err
		}
		for _, bill := range bills[:min(len(bills), recentBills)] {
			order := care.OrderID(billing.BillKind.Ref(bill))
			v, err := b.owedOrder(r, order)
			if _, refused := protocol.AsRefusal(err); refused {
				continue
			}
			if err != nil {
				return nil, err
			}
			if v == nil {
				continue
			}
			out = append(out, care.ToDo{
				Label:    "有费用还没有缴",
				Icon:     "wallet",
				Path:     billing.OrderPath(order),
				Subject:  dayOf(v.At),
				Recorded: true,
				Fen:      v.ByPayer().Owed,
			})
		}
	}
	return out, nil
}

// owedOrder is nil unless the patient owes on the order. It prices only one that its station lists as unpaid.
func (b Books) owedOrder(r protocol.Reader, order care.ID) (*billing.Invoice, error) {
	debt, err := care.ReadOrNone(r, billing.DebtKind, order)
	if err != nil {
		return nil, err
	}
	if !debt.Open {
		return nil, nil
	}
	v, err := b.Invoice(r, order)
	if err != nil {
		return nil, err
	}
	if v.ByPayer().Owed <= 0 || reclaimable(v) {
		return nil, nil
	}
	return v, nil
}
