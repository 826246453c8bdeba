package payment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// recentBills is how many of a person's visits their to-do list looks back over.
const recentBills = 20

// debtToDos is a care.ToDoList of the visits for which the patient owes a known amount. Other charges are listed with
// their care steps. It names no subject, because a proxy may not be entrusted with the order.
func (b Books) debtToDos(r protocol.Reader, person care.ID) (out []care.ToDo, _ error) {
	for _, source := range b {
		if source.Kind != care.KindBill {
			continue
		}
		bills, err := source.Recent(r, person)
		if err != nil {
			return nil, err
		}
		for _, bill := range bills[:min(len(bills), recentBills)] {
			order := care.OrderID(care.BillRef(bill))
			owed, err := b.patientOwes(r, order)
			if _, refused := protocol.AsRefusal(err); refused {
				continue
			}
			if err != nil {
				return nil, err
			}
			if owed > 0 {
				out = append(out, care.ToDo{Label: "有费用还没有缴", Icon: "wallet", Path: care.OrderPath(order), Fen: owed})
			}
		}
	}
	return out, nil
}

// patientOwes prices only an order that its station lists as unpaid.
func (b Books) patientOwes(r protocol.Reader, order care.ID) (care.Fen, error) {
	debt, err := care.ReadOrNone[care.Debt](r, ref(care.KindDebt, order))
	if err != nil {
		return 0, err
	}
	if !debt.Open {
		return 0, nil
	}
	v, err := b.Invoice(r, order)
	if err != nil {
		return 0, err
	}
	if reclaimable(v) {
		return 0, nil
	}
	return v.ByPayer().Owed, nil
}
