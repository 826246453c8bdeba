package tables

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// bill is a payment order with its balance. Money is reversed and never withdrawn, so no row of it is in error.
type bill struct {
	subject
	invoice billing.Invoice
	balance billing.Balance
	visit   care.ID
}

// billRows goes by person, because no index has every order: the county opens one only at its first payment.
var billRows = expand(people, func(s *snapshot, p *resident) (out []bill, _ error) {
	orders, err := s.ordersOf(p.filedAs)
	if err != nil {
		return nil, err
	}
	for _, order := range orders {
		b, err := s.readBill(order, p.filedAs)
		if err != nil {
			return nil, err
		}
		charged := b.invoice.Sold || b.invoice.Delivered || len(b.invoice.Payments) > 0
		repeated := slices.ContainsFunc(out, func(o bill) bool { return o.invoice.ID == b.invoice.ID }) // under another name
		if charged && !repeated && b.resident == p.resident {
			out = append(out, b)
		}
	}
	return out, nil
})

func (s *snapshot) ordersOf(person care.ID) (orders []care.ID, _ error) {
	sales, err := care.RecordsOf(s.all, billing.SaleKind, person)
	if err != nil {
		return nil, err
	}
	for i := range sales {
		orders = append(orders, sales[i].Value.Order)
	}
	attempts, err := care.RecordsOf(s.all, billing.PaymentKind, person)
	if err != nil {
		return nil, err
	}
	for i := range attempts {
		orders = append(orders, attempts[i].Value.Order)
	}
	for _, billable := range care.Contributions[billing.Billable](s.services) {
		unpaid, err := billable.Recent(s.all, person)
		if err != nil {
			return nil, err
		}
		for _, id := range unpaid {
			orders = append(orders, care.OrderID(protocol.Ref{Kind: billable.Kind, ID: id}))
		}
	}
	slices.Sort(orders)
	return slices.Compact(orders), nil
}

func (s *snapshot) readBill(order, person care.ID) (bill, error) {
	v, err := billing.InvoiceOf(s.all, s.services, order)
	if errors.Is(err, protocol.ErrNotFound) { // what was charged is gone, and its payments remain
		v, err = billing.ReadInvoice(s.all, billing.Charge{About: care.OrderSource(order), Person: person})
	}
	if err != nil {
		return bill{}, err
	}
	b := bill{invoice: *v, balance: v.ByPayer()}
	b.subject, err = s.subjectOf(cmp.Or(v.Person, person))
	if err != nil {
		return bill{}, err
	}
	b.visit, b.protected, err = s.visitOf(v.Visit)
	return b, err
}

func (b *bill) cells(more ...cell) []cell {
	return b.personal(append([]cell{
		text("bill_id", b.invoice.ID, "The payment order, in bills."),
		visitCell(b.visit),
		text("organisation_id", b.invoice.Payee, "The payee, in organisations."),
	}, more...)...)
}

func (b *bill) datedCells(more ...cell) []cell {
	return b.cells(append([]cell{
		text("title", b.invoice.Title, "What it is for, in Chinese."),
		instant("charged_at", b.invoice.At, "When it was first charged."),
		day(b.invoice.At),
	}, more...)...)
}

var bills = table[bill]{
	name:    "bills",
	key:     "bill_id",
	meaning: "One row for each payment order that was sold, delivered or had a payment attempt, net of returns and refunds.",
	rows:    billRows,
	cells: func(b *bill) []cell {
		v, by := &b.invoice, &b.balance
		return b.datedCells(
			text("receipt_number", v.Order.Number, "On the receipt."),
			text("state", v.State(), "unpaid, part-paid, paid, refunding, part-refunded, refunded, expired or closed."),
			boolean("delivered", v.Sold || v.Delivered, "The patient got the goods or the service."),
			integer("charged_fen", by.Charged, "The sum of the shares from cash_fen to written_off_fen, less to_refund_fen."),
			integer("cash_fen", by.Cash, "Paid in cash."),
			integer("qr_fen", by.QR, "Paid by the site's own payment code."),
			integer("terminal_fen", by.Terminal, "Settled on the insurer's terminal."),
			integer("online_fen", by.Online, "Paid through a provider."),
			integer("insurance_fund_fen", by.Fund, "The pooled fund's share of the settlement."),
			integer("insurance_account_fen", by.Personal, "The personal account's share."),
			integer("institution_borne_fen", by.Borne, "The institution's share."),
			integer("awaiting_insurer_fen", by.Awaiting, "Unpaid. The county is going to claim it."),
			integer("unclaimed_fen", by.Unclaimed, "Unpaid. The claim is unconfirmed or was refused."),
			integer("owed_fen", by.Owed, "Unpaid by the patient. It is a debt only if the bill is delivered."),
			integer("written_off_fen", by.WrittenOff, "Written off."),
			integer("to_refund_fen", by.ToRefund, "Overpaid, for a counter to hand back."),
			integer("waived_fen", v.Waived(), "Taken off the price by finance staff. It is no part of charged_fen."),
			integer("received_fen", v.Received, "The sum of its payments."),
			integer("refunded_fen", v.Refunded, "The sum of its refunds."),
		)
	},
}

var debts = table[bill]{
	name:    "debts",
	key:     "bill_id",
	meaning: "One row for each delivered bill of which something is unpaid at the time of the backup.",
	rows: expand(billRows, func(_ *snapshot, b *bill) ([]bill, error) {
		if delivered := b.invoice.Sold || b.invoice.Delivered; !delivered || b.unpaid() == 0 {
			return nil, nil
		}
		return []bill{*b}, nil
	}),
	cells: func(b *bill) []cell {
		return b.datedCells(
			integer("unpaid_fen", b.unpaid(), "The sum of the next three columns."),
			integer("owed_fen", b.balance.Owed, "By the patient."),
			integer("awaiting_insurer_fen", b.balance.Awaiting, "The county is going to claim it."),
			integer("unclaimed_fen", b.balance.Unclaimed, "The claim is unconfirmed or was refused."),
		)
	},
}

func (b *bill) unpaid() care.Fen { return b.balance.Owed + b.balance.Awaiting + b.balance.Unclaimed }

var payments = table[part[bill, billing.Payment]]{
	name:    "payments",
	key:     "payment_id",
	meaning: "One row for each payment, insurance settlement and write-off, before any refund.",
	filter:  "state = '" + string(billing.PaymentPaid) + "'",
	rows:    parts(billRows, func(b *bill) []billing.Payment { return b.invoice.Payments }),
	cells: func(r *part[bill, billing.Payment]) []cell {
		p := &r.value
		insured, at := p.Method == billing.PayInsurance, cmp.Or(p.Settled, p.At)
		return r.of.cells(
			text("payment_id", p.Number, "Its number."),
			text("method", p.Method, "cash, qr, terminal, wechat, alipay, unionpay, ecny, credit, insurance or write-off."),
			text("state", p.State, "paid, closed, or a step before those."),
			instant("paid_at", at, "When the money moved, or else when it was attempted."),
			day(at),
			siteCell(p.Site),
			text("recorded_by", p.By, "A member of staff, the payer or the system."),
			integer("received_fen", p.Received(), "The money that it brought in. A write-off brings none."),
			integer("covers_fen", p.Fen, "The amount that it is about. Of a settlement, the whole bill."),
			integer("insurance_fund_fen", p.Fund, "The pooled fund's share.").known(insured),
			integer("insurance_account_fen", p.Personal, "The personal account's share.").known(insured),
			text("provider_reference", p.Reference, "The provider's or insurer's number."),
		)
	},
}

var refunds = table[part[bill, billing.Refund]]{
	name:    "refunds",
	key:     "refund_id",
	meaning: "One row for each refund, reversed settlement and voided write-off.",
	filter:  "state IN ('done', 'manual') AND method <> 'write-off'",
	rows:    parts(billRows, func(b *bill) []billing.Refund { return b.invoice.Refunds }),
	cells: func(r *part[bill, billing.Refund]) []cell {
		f := &r.value
		at := cmp.Or(f.Settled, f.At)
		return r.of.cells(
			text("refund_id", f.Number, "Its number."),
			text("payment_id", f.Payment, "What it reverses, in payments."),
			text("method", f.Method, "As in payments."),
			text("state", f.State, "done, manual (repaid outside the system), pending, refused, failed, abnormal or replaced."),
			instant("refunded_at", at, "When the money moved, or else when it was asked for."),
			day(at),
			text("recorded_by", f.By, "A member of staff or the system."),
			integer("amount_fen", f.Fen, "The amount, as a positive number."),
		)
	},
}
