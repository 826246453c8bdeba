package payment

import (
	"cmp"
	"iter"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
)

// A daily close looks at the oldest maxChecked debts, and clears at most maxCleared to stay within one Change.
const (
	maxChecked = 200
	maxCleared = 56
)

// clearDebts takes paid orders that were never posted off the site's list. The others leave it when they are posted.
func (b Books) clearDebts(d *care.Deed) error {
	// Only the oldest are checked: those that were never posted come first.
	found, _, err := care.First(d, billing.DebtKind, billing.OpenDebts(d.Site()), maxChecked)
	if err != nil {
		return err
	}
	for i, cleared := 0, 0; i < len(found) && cleared < maxCleared; i++ {
		debt := &found[i].Value
		if debt.By != "" {
			continue
		}
		v, err := b.Invoice(d, found[i].Ref.ID)
		if _, gone := protocol.AsRefusal(err); gone {
			continue
		}
		if err != nil {
			return err
		}
		if v.Due > 0 && !v.Closed {
			continue
		}
		debt.Open, cleared = false, cleared+1
		if err := put(d, billing.DebtKind, found[i].Ref.ID, debt.Person, debt, protocol.SiteScope(d.Site())); err != nil {
			return err
		}
	}
	return nil
}

// payerName falls back to the order's number if the person's record has left this site.
func payerName(r protocol.Reader, person, order care.ID) (string, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	return cmp.Or(p.Name, care.ShowPaperCode(orderNumber(r, order))), err
}

// debtKind says why an order is unpaid.
func debtKind(step billing.MoneyStep) string {
	switch {
	case care.OrderSource(step.Order).Kind == onlineCase:
		return kioskFeeWords
	case isTestKind(care.OrderSource(step.Order).Kind):
		return testFeeWords
	case step.State == billing.MoneyOwnShare:
		return "待收自付"
	case step.Fen > 0:
		return "记账"
	}
	return step.Words
}

// debtRows are the open debts of a period, which may be unbounded: of every site for finance staff, else of this one.
func debtRows[T any](l *care.Look, p period, row func(care.Found[billing.Debt]) (T, bool)) (iter.Seq2[T, error], error) {
	at := func(site protocol.Site) iter.Seq2[T, error] {
		q := billing.OpenDebts(site)
		q.From, q.To = p.from, p.to
		return list.From(l, q, row)
	}
	rows := at(l.Site())
	if l.Actor.Role != care.Finance || l.Site() != protocol.County {
		return rows, nil
	}
	places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	seen := map[protocol.Site]bool{"": true, l.Site(): true}
	for i := range places {
		if site := places[i].Value.Site; !seen[site] {
			rows, seen[site] = list.Join(rows, at(site)), true
		}
	}
	return rows, err
}

// debtsPage lists what is still owed. Each row leads to the order, where it is collected.
func (b Books) debtsPage(l *care.Look, in list.Query) (Tables, error) {
	if !billing.IsCashier(l.Actor, l.Site()) {
		return nil, protocol.Refuse("not-cashier", "收费请在卫生站的工作台办理")
	}
	type row struct {
		order care.ID
		*billing.Invoice
		name string
	}
	rows, err := debtRows(l, period{}, func(d care.Found[billing.Debt]) (row, bool) { return row{order: d.Ref.ID}, true })
	if err != nil {
		return nil, err
	}
	fees, err := b.deskFees(l)
	if err != nil {
		return nil, err
	}
	for _, fee := range fees {
		rows = list.Join(func(yield func(row, error) bool) { yield(row{order: fee.ID}, nil) }, rows)
	}
	t, err := list.List[row]{
		Title: "欠款和待结算", Empty: "没有欠款，也没有待结算的医保", Path: "/payment/debts",
		Rows: rows, History: l.Actor.Role == care.Finance,
		Fill: func(d *row) error {
			v, err := b.Invoice(l, d.order)
			if _, gone := protocol.AsRefusal(err); gone {
				return nil // the patient's records have left this station
			}
			if err != nil {
				return err
			}
			d.Invoice = v
			d.name, err = payerName(l, v.Person, v.ID)
			return err
		},
		Keep:   func(d *row) bool { return d.Invoice != nil && d.Payable() },
		Person: func(d *row) care.ID { return d.Person },
		Columns: []list.Column[row]{
			{Label: "居民", Value: func(d *row) any { return orderLink(cmp.Or(d.PatientName, d.name), d.ID) }},
			{Label: "就诊时间", Value: func(d *row) any { return d.At }},
			{Label: "状态", Value: func(d *row) any { return list.Word(debtKind(d.Step())) }},
			{Label: "未缴（元）", Total: true, Value: func(d *row) any { return d.Due }},
			{Label: "机构", Value: func(d *row) any { return list.Word(care.SiteLabel(l, cmp.Or(d.SoldAt, l.Site()))) }},
		},
	}.Show(l, in)
	return Tables{t}, err
}
