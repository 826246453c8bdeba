package payment

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const (
	revenuePath = "/payment/revenue"

	revenueReport = "revenue." // and a month; a row is a site
	debtsReport   = "debts"    // a row is a site, its name a month, and its columns the debts added and cleared
)

// feeCategories are the columns of revenueReport. Their positions are stored.
var feeCategories = []string{"一般诊疗费", "西药和中成药", "中药饮片", "治疗费", "检查费", "材料费", "其他费用"}

// feeCategory goes by the line's type, and divides services by their type in the place's price list.
func feeCategory(r protocol.Reader, place care.ID, l *billing.BillLine) (string, error) {
	if l.Type != billing.LineTreatment {
		byType := map[billing.LineType]string{
			billing.LineVisitFee: "一般诊疗费", billing.LineMedicine: "西药和中成药", billing.LineHerb: "中药饮片", billing.LineMaterial: "材料费",
		}
		return cmp.Or(byType[l.Type], "其他费用"), nil
	}
	price, err := billing.FindPrice(r, place, l.Code)
	price.Name, price.Unit = l.Name, l.Unit
	switch code := feetype.Of(&price).Code; {
	case feetype.IsTest(code):
		return "检查费", err
	case code == "fee":
		return "其他费用", err
	}
	return "治疗费", err
}

// bookRevenue counts a sale, and each return in its own month, as the daily close and the dashboard do.
func (o *orderHistory) bookRevenue(r protocol.Reader, s *billing.NetSale) error {
	if s.Paid == billing.SoldFree {
		return nil
	}
	sign := care.Fen(1)
	for _, sale := range slices.Concat([]billing.Sale{s.Sale}, s.Returns) {
		sums := make([]care.Fen, len(feeCategories))
		for i := range sale.Lines {
			category, err := feeCategory(r, s.Place, &sale.Lines[i])
			if err != nil {
				return err
			}
			sums[slices.Index(feeCategories, category)] += sale.Lines[i].Fen
		}
		o.tallies.add(tally{Report: revenueReport + monthOf(sale.At), Row: string(counterOf(&s.Sale)), Sums: sums}, sign)
		sign = -1
	}
	return nil
}

func revenuePage(l *care.Look, in periodInput) (Tables, error) {
	month := monthBeingClosed(l)
	if l.Actor.Role == care.Director { // as on their home page
		month = monthOf(l.Now())
	}
	m, err := readTallied(l, cmp.Or(in.Month, month), revenuePath)
	if err != nil {
		return nil, err
	}
	var sold, owed tallies
	err = eachTally(l, revenueReport+m.month, func(t tally) error {
		sold.add(t, 1)
		return nil
	})
	if err != nil {
		return nil, err
	}
	const opening, added, cleared, closing = 0, 1, 2, 3
	err = eachTally(l, debtsReport, func(t tally) error {
		if change := t.sum(0) - t.sum(1); t.Name < m.month {
			owed.add(tally{Row: t.Row, Sums: []care.Fen{opening: change, closing: change}}, 1)
		} else if t.Name == m.month {
			owed.add(tally{Row: t.Row, Sums: []care.Fen{added: t.sum(0), cleared: t.sum(1), closing: change}}, 1)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	revenue, debts := m.bySite(l, "", "门诊收入分类（元）", sold), m.bySite(l, "debts", "欠款余额（元）", owed)
	revenue.Empty, debts.Empty = "没有收费记录", "没有欠款"
	var all []int
	for i, label := range feeCategories {
		revenue.Columns, all = append(revenue.Columns, amountColumn(label, i)), append(all, i)
	}
	revenue.Columns = append(revenue.Columns, amountColumn("收入合计", all...))
	debts.Columns = append(debts.Columns, amountColumn("期初欠款", opening), amountColumn(measureNames[debtAdded], added),
		amountColumn(measureNames[debtCleared], cleared), amountColumn("期末欠款", closing))
	if !in.Export && !in.Print {
		debts.Warnings = nil // they stand above the first list
	}
	return list.ShowAll(l, in.Query, revenue.Show, debts.Show)
}

func (m *monthReport) bySite(r protocol.Reader, name, title string, rows tallies) list.List[tally] {
	return list.List[tally]{
		Name: name, Title: title, Path: revenuePath, File: title + m.month,
		Filters: []screen.Field{periodFilter(m.month)}, Warnings: m.warnings, Rows: list.Of(rows),
		Fill: func(t *tally) (err error) {
			t.Name, err = siteName(r, protocol.Site(t.Row))
			return err
		},
		Columns: []list.Column[tally]{{Label: "机构", Value: func(t *tally) any { return list.Word(t.Name) }}},
	}
}
