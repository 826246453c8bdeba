package payment

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Books reads orders with the prices that the billing services give.
type Books []billing.Billable

// BooksOf collects the billing services of a roster.
func BooksOf(roster []care.Service) Books { return care.Contributions[billing.Billable](roster) }

// Invoice reads an order. also is as in billing.ReadInvoice.
func (b Books) Invoice(r protocol.Reader, order care.ID, also ...care.ID) (*billing.Invoice, error) {
	about := care.OrderSource(order)
	if !order.Valid() || !about.ID.Valid() {
		return nil, notFound()
	}
	if i := slices.IndexFunc(b, func(s billing.Billable) bool { return s.Kind == about.Kind }); i >= 0 {
		c, err := b[i].Charge(r, about.ID)
		if err == nil {
			return billing.ReadInvoice(r, c, also...)
		}
		if !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
	}
	// The money arrived before the record that it pays for. It is kept until that record says otherwise.
	v, err := billing.ReadInvoice(r, billing.Charge{About: about, Closed: true}, also...)
	if err != nil {
		return nil, err
	}
	if len(v.Payments) == 0 {
		return nil, notFound()
	}
	v.Person, v.At, v.Title = v.Payments[0].Person, v.Payments[0].At, cmp.Or(v.Order.Title, "医疗费用")
	v.Items = []billing.ChargeItem{{Fen: max(v.Order.Fen, v.Received)}}
	v.Balance(r.Now())
	if r.Site() == protocol.County {
		return v, nil
	}
	return v, priceByRefundTasks(r, v)
}

// priceByRefundTasks lets a station that took money, and no longer has the record, hand back what the county asks for.
func priceByRefundTasks(r protocol.Reader, v *billing.Invoice) error {
	kept := v.Received - v.Refunded
	for _, p := range v.Payments {
		task, err := care.ReadOrNone(r, care.TaskKind, refundTaskPrefix+p.Number)
		if err != nil {
			return err
		}
		if task.State == "" {
			continue
		}
		for _, back := range v.Refunds {
			if back.Payment == p.Number && !slices.Contains(v.Order.Refunds, back.Number) {
				task.Fen -= back.Fen // the county has yet to hear of it
			}
		}
		if task.State == "open" {
			kept -= max(task.Fen, 0)
		}
		v.Items[0].Fen = kept + v.Waived()
	}
	v.Balance(r.Now())
	return nil
}

// owner is a *care.Deed or a *care.Look.
type owner interface {
	protocol.Reader
	Own(person care.ID) error
}

// invoiceFor reads an order that the actor may see.
func (b Books) invoiceFor(r owner, who care.Actor, order care.ID) (*billing.Invoice, error) {
	if err := checkDesk(r, who); err != nil {
		return nil, err
	}
	v, err := b.Invoice(r, order)
	if err != nil {
		return nil, err
	}
	if err := r.Own(v.Person); err != nil {
		return nil, err
	}
	return v, mayPayFor(r, who, v)
}

func checkDesk(r protocol.Reader, who care.Actor) error {
	if slices.Contains(billing.Cashiers, who.Role) && !billing.IsCashier(who, r.Site()) {
		return protocol.Refuse("no-tie", "收费请在卫生站的工作台办理")
	}
	return nil
}

// invoicesOf lists a person's orders: the payable ones, then those with payments, newest first. After so many of the
// latter, it prices only the orders that may be payable.
func (b Books) invoicesOf(r protocol.Reader, person care.ID, most int, listed func(*billing.Invoice) bool) ([]*billing.Invoice, error) {
	open, err := care.ItemOpen(r, billing.PaymentItem)
	if err != nil {
		return nil, err
	}
	orders, paid, err := b.ordersOf(r, person)
	if err != nil {
		return nil, err
	}
	var payable, past []*billing.Invoice
	priced, seen := map[care.ID]bool{}, map[care.ID]bool{}
	for _, id := range orders {
		if priced[id] { // its source lists it, and so does each of its payments
			continue
		}
		priced[id] = true
		if paid[id] && len(past) >= most {
			due, err := mayBeDebt(r, id)
			if err != nil {
				return nil, err
			}
			if !due {
				continue
			}
		}
		v, err := b.Invoice(r, id)
		if _, refused := protocol.AsRefusal(err); refused || err == nil && seen[v.ID] {
			continue
		}
		switch {
		case err != nil:
			return nil, err
		case !listed(v):
		case v.Payable() && (open || v.Sold || len(v.Payments) > 0):
			payable = append(payable, v)
		case len(v.Payments) > 0 || v.Sold:
			past = append(past, v)
		}
		seen[v.ID] = true
	}
	return append(payable, past...), nil
}

// mayBeDebt reports whether the site that sold an order lists it as unpaid, or the reader cannot tell. A bill without a
// Debt is settled, but another order may never have been sold at a counter.
func mayBeDebt(r protocol.Reader, order care.ID) (bool, error) {
	debt, err := care.ReadOrNone(r, billing.DebtKind, order)
	if care.IsRefusal(err) {
		return true, nil
	}
	untracked := debt.Site == "" && care.OrderSource(order).Kind != billing.KindBill
	return debt.Open || untracked, err
}

func anyInvoice(*billing.Invoice) bool { return true }

// ordersOf names a person's orders, some of them twice: those with payments, newest first, and then the services' own.
// paid has those that took money, and that their service does not list as unpaid.
func (b Books) ordersOf(r protocol.Reader, person care.ID) (orders []care.ID, paid map[care.ID]bool, _ error) {
	payments, err := care.All(r, billing.PaymentKind, billing.PaymentsByPerson.For(person).NewestFirst())
	if err != nil {
		return nil, nil, err
	}
	paid = map[care.ID]bool{}
	for i := range payments {
		p := &payments[i].Value
		orders, paid[p.Order] = append(orders, p.Order), paid[p.Order] || p.State == billing.PaymentPaid
	}
	for _, source := range b {
		ids, err := source.Recent(r, person)
		if err != nil {
			return nil, nil, err
		}
		for _, id := range ids {
			order := care.OrderID(protocol.Ref{Kind: source.Kind, ID: id})
			orders = append(orders, order)
			if source.Kind != billing.KindBill { // its service says that it may be unpaid
				delete(paid, order)
			}
		}
	}
	return orders, paid, nil
}

func orderNumber(r protocol.Reader, order care.ID) string {
	return string(billing.PaymentNumber(r, "", order))
}
