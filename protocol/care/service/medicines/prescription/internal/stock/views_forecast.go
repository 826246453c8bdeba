package stock

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// stocked lists every medicine that a place has booked, and some more.
func (p Pharmacy) stocked(r protocol.Reader, ids ...care.ID) ([]care.ID, error) {
	books, err := care.All(r, StockKind, StockByPlace.For(p.ID))
	for i := range books {
		ids = append(ids, books[i].Value.Medicine)
	}
	sorting.Sort(ids)
	return slices.Compact(ids), err
}

// forecasts covers every medicine that a place has stocked or awaits, those that run out first at the top.
func (p Pharmacy) forecasts(r protocol.Reader) ([]*forecast, error) {
	coming, err := transfers(r, transfersByTo, p.ID)
	if err != nil {
		return nil, err
	}
	coming = slices.DeleteFunc(coming, func(t *transfer) bool { return !t.inTransit() })
	transit := supplied(coming, r.Now())
	ids, err := p.stocked(r, slices.Collect(maps.Keys(transit))...)
	if err != nil {
		return nil, err
	}
	var out []*forecast
	for _, id := range ids {
		s, err := p.Shelf(r, id)
		if err != nil {
			return nil, err
		}
		f, err := p.forecast(r, s)
		if err != nil {
			return nil, err
		}
		f.transit, f.order = transit[id], max(f.order-transit[id], 0)
		out = append(out, f)
	}
	sorting.SortFunc(out, func(a, b *forecast) int {
		return cmp.Or(cmp.Compare(a.days, b.days), cmp.Compare(a.stock.id, b.stock.id))
	})
	return out, nil
}

// caveat says, in zh-CN, why the days of supply are missing or rough.
func (f *forecast) caveat() string {
	switch {
	case f.observed == 0:
		return "记录不足 7 天"
	case f.used == 0:
		return "近 30 天无用量"
	case f.handouts < minHandouts:
		return "发药次数少，仅供参考"
	}
	return ""
}

func (f *forecast) daysCell() screen.Cell {
	if f.observed == 0 { // the page explains it once
		return screen.Cell{Text: "—"}
	}
	if !f.hasRate() {
		return screen.Cell{Note: f.caveat()}
	}
	return screen.Cell{Text: strconv.Itoa(int(f.days)), Note: f.caveat()}
}

// orders is the list for the supplier. A medicine that is out of stock without a rate follows the others, with its
// quantity left open.
func (p Pharmacy) orders(l *care.Look, all []*forecast) list.List[list.Values] {
	var rows, open []list.Values
	for _, f := range all {
		switch {
		case f.order > 0 || f.transit > 0:
			rows = append(rows, f.orderRow(f.order, int(f.days)))
		case f.soldOut(l.Now()):
			open = append(open, f.orderRow(nil, 0))
		}
	}
	columns := []string{"药品", "规格", "生产企业", "建议订货", "单位", "可用天数", "可用库存", "近 30 天用量", "最小单位", "备注"}
	if slices.ContainsFunc(all, func(f *forecast) bool { return f.transit > 0 }) {
		columns = append(columns, "在途")
	}
	return list.List[list.Values]{
		Name: "order", Title: "订货单", Empty: "暂无需要订货的药品",
		Path: listPath, File: p.Name + "订货单" + rx.DayOf(l.Now()), Filters: p.filter(),
		Columns: list.Positional(columns),
		Rows:    list.Of(append(rows, open...)),
	}
}

func (f *forecast) orderRow(order any, days int) list.Values {
	m := &f.stock.medicine
	specification := m.Strength
	if m.Pack > 1 {
		specification += "*" + strconv.Itoa(m.Pack) + m.Piece
	}
	return list.Values{Cells: []any{
		m.Generic, specification, m.Maker, order, list.Word(m.PackedIn()), days, f.usable, f.used, list.Word(m.Piece), list.Word(f.caveat()),
		f.transit,
	}}
}

type orderListInput struct {
	Place care.ID `json:"place,omitempty"` // in the county; empty: the user's own
}

func orderList() care.View {
	v := care.View{Name: "prescription.order-list", Roles: care.Signers, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in orderListInput) (care.File, error) {
		_, err := listPage(l, ListInput{Place: in.Place, Query: list.Query{List: "order", Export: true}})
		return care.File{}, err
	})
}
