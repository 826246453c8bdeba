package payment

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
)

// recentDays is how far back the list of orders goes unless asked, since a search prices every order of its period.
const recentDays = 7

type searchInput struct {
	list.Query
	Number string            `json:"number,omitempty"` // as Search
	From   string            `json:"from,omitempty"`
	To     string            `json:"to,omitempty"`
	Place  care.ID           `json:"place,omitempty"`
	Method billing.PayMethod `json:"method,omitempty"`

	stations map[protocol.Site]care.ID // the organisation that runs each
}

type orderRow struct {
	care.Found[billing.Order]
	invoice *billing.Invoice
	lines   monthLines
	name    string
	debt    bool // listed from its Debt: a bill has no Order until somebody tries to pay
}

// query selects the order of a typed order, payment or refund number, whatever its date, or else the period's orders.
func (in *searchInput) query(r protocol.Reader) (protocol.Query, error) {
	typed := strings.ToUpper(normal.Text(in.Search))
	q := billing.OrdersByNumber.Where(cmp.Or(care.ReadPaperCode(typed), typed))
	for _, kind := range []protocol.Kind{billing.KindPayment, billing.KindRefund} {
		if entry, err := find(r, care.As[ByOrder](kind), care.ID(typed)); err == nil {
			q.Match[0] = orderNumber(r, entry.Order)
		}
	}
	if typed != "" {
		if found, err := care.Any(r, q); found || err != nil {
			return q, err
		}
	}
	to, toErr := time.ParseInLocation(time.DateOnly, cmp.Or(in.To, dayOf(r.Now())), care.Zone)
	in.From, in.To = cmp.Or(in.From, dayOf(to.AddDate(0, 0, 1-recentDays))), dayOf(to)
	from, fromErr := time.ParseInLocation(time.DateOnly, in.From, care.Zone)
	if fromErr != nil || toErr != nil || from.After(to) {
		return q, protocol.Refuse("bad-period", "日期请按 2026-01-31 填写，开始日期不能晚于结束日期").Offer("/payment/orders")
	}
	return billing.AllOrders.Since(from).Before(to.AddDate(0, 0, 1)).NewestFirst(), nil
}

func (in *searchInput) passes(o *orderRow) bool {
	if o.invoice == nil {
		return false
	}
	paidSo := func(p billing.Payment) bool { return p.Method == in.Method && p.State == billing.PaymentPaid }
	takenThere := slices.ContainsFunc(o.lines, func(l monthLine) bool { return in.atPlace(o, &l) })
	atPlace := in.Place == "" || in.Place == o.invoice.Payee || takenThere
	return atPlace && (in.Method == "" || slices.ContainsFunc(o.invoice.Payments, paidSo))
}

func (in *searchInput) filters(places map[care.ID]string) []screen.Field {
	all := []screen.Option{{Label: "不限"}}
	place := screen.Field{Name: "place", Label: "收款机构", Type: "select", Value: string(in.Place), Options: all, Optional: true}
	for _, id := range sorting.Sorted(maps.Keys(places)) {
		place.Options = append(place.Options, screen.Option{Value: string(id), Label: places[id]})
	}
	method := screen.Field{Name: "method", Label: "支付方式", Type: "select", Value: string(in.Method), Options: all, Optional: true}
	for _, m := range slices.Concat(takenMethods, []billing.PayMethod{billing.PayInsurance, billing.PayTerminal}) {
		method.Options = append(method.Options, screen.Option{Value: string(m), Label: methodNames[m]})
	}
	return []screen.Field{
		{Name: "from", Label: "开始日期", Type: "date", Value: in.From, Width: 12, Optional: true},
		{Name: "to", Label: "结束日期", Type: "date", Value: in.To, Width: 12, Optional: true},
		place, method,
	}
}

func (b Books) ordersPage(l *care.Look, in searchInput) (Tables, error) {
	in.Search = cmp.Or(in.Search, in.Number)
	q, err := in.query(l)
	if err != nil {
		return nil, err
	}
	places := map[care.ID]string{}
	in.stations = map[protocol.Site]care.ID{}
	for o, err := range care.Each(l, care.OrganisationKind, care.AllOrganisations) {
		if err != nil {
			return nil, err
		}
		places[o.Ref.ID] = o.Value.Name
		if site := o.Value.Site; site != "" && site != protocol.County {
			in.stations[site] = o.Ref.ID
		}
	}
	rows := list.From(l, q, func(o care.Found[billing.Order]) (orderRow, bool) { return orderRow{Found: o}, true })
	days := period{q.From, q.To}
	searched := q.Index == billing.OrdersByNumber.Index
	if !searched {
		unpaid, err := debtRows(l, days, func(d care.Found[billing.Debt]) (orderRow, bool) {
			return orderRow{Found: care.Found[billing.Order]{Record: d.Record, Value: billing.Order{At: d.Value.At}}, debt: true}, true
		})
		if err != nil {
			return nil, err
		}
		rows = list.Join(unpaid, rows, ordersMovedIn(l, days))
	}
	t, err := list.List[orderRow]{
		Title: "缴费订单", Empty: "没有找到缴费订单", Path: "/payment/orders", History: true,
		Filters:  in.filters(places),
		Searched: searched,
		Rows:     rows,
		Fill: func(o *orderRow) (err error) {
			if o.debt {
				if _, err := l.Heads(billing.OrderKind.Ref(o.Ref.ID)); !errors.Is(err, protocol.ErrNotFound) {
					return err // it is listed among the orders, so it is not priced here
				}
				o.Value.Number = orderNumber(l, o.Ref.ID)
			}
			o.invoice, err = b.Invoice(l, o.Ref.ID)
			if _, missing := protocol.AsRefusal(err); missing && o.debt {
				return nil // the bill is still on its way
			}
			if err != nil {
				return err
			}
			if err := o.readMoney(l); err != nil {
				return err
			}
			o.name, err = payerName(l, o.invoice.Person, o.Ref.ID)
			return err
		},
		Keep:   in.passes,
		Person: func(o *orderRow) care.ID { return o.invoice.Person },
		Columns: []list.Column[orderRow]{
			{Label: "订单号", Value: func(o *orderRow) any { return orderLink(care.ShowPaperCode(o.Value.Number), o.Ref.ID) }},
			{Label: "时间", Value: func(o *orderRow) any { return o.Value.At }},
			{Label: "居民", Value: func(o *orderRow) any { return o.name }},
			{Label: "缴费项目", Value: func(o *orderRow) any { return list.Word(o.invoice.Title) }},
			{Label: "净收款（元）", Total: true, Value: func(o *orderRow) any { return in.sum(o, days, netTaken) }},
			{Label: "已退（元）", Total: true, Value: func(o *orderRow) any { return in.sum(o, days, refunded) }},
			{Label: "医保应收（元）", Total: true, Value: func(o *orderRow) any { return in.sum(o, days, claimed) }},
			{Label: "状态", Value: func(o *orderRow) any { return orderMark(o.invoice) }},
			{Label: "机构", Value: func(o *orderRow) any { return places[o.invoice.Payee] }},
		},
	}.Show(l, in.Query)
	return Tables{t}, err
}

func orderLink(text string, order care.ID) screen.Cell {
	return screen.Cell{Text: text, Recorded: true, Href: billing.OrderPath(order)}
}
