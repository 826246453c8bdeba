package stock

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	nearExpiryDays = 90
	listPath       = "/prescription/stock"
)

// ListInput selects the place and page of the stock list.
type ListInput struct {
	list.Query
	Place care.ID `json:"place,omitempty"`
}

// ListPage is the stock list.
type ListPage struct {
	Place care.ID
	AsOf  time.Time // of the last movement, for another site's stock
	Table screen.Table

	TooNew    bool // a medicine has too few days of records for a forecast
	Receives  bool // the viewer can book deliveries
	Own       bool // and count, order, issue and confirm
	InTransit bool
	Shortages screen.Table
	Receipts  screen.Table
}

// shownPlace is the station itself. In the county it is the wanted place, or else the user's own.
func shownPlace(l *care.Look, wanted care.ID) (care.ID, error) {
	switch {
	case l.Site() != protocol.County:
		station, _, err := care.OrganisationAt(l, l.Site())
		return station, err
	case wanted != "":
		return wanted, needReach(l, wanted)
	}
	return Employer(l, l.Actor.ID)
}

func listView() care.View {
	return care.Show(care.View{Name: "prescription.stock", Roles: care.Signers, Purpose: care.ForOperations}, listPage)
}

func listPage(l *care.Look, in ListInput) (out ListPage, err error) {
	place, err := shownPlace(l, in.Place)
	if err != nil {
		return out, err
	}
	batches := list.List[batchRow]{
		Title: "药品库存", Empty: "尚未登记库存", Hint: "入库以后，发药时自动核对批号并扣减", Path: listPath, Columns: batchColumns,
	}
	if l.Site() == protocol.County {
		options, err := forms.PlaceOptions(l, func(*care.Organisation) bool { return true })
		if err != nil {
			return out, err
		}
		options = slices.DeleteFunc(options, func(o screen.Option) bool { return !care.ReachHere(l).Has(care.ID(o.Value)) })
		batches.Filters = []screen.Field{{Name: "place", Label: "药房", Type: "select", Value: string(place), Options: options}}
	}
	p, err := FindPharmacy(l, place)
	if _, unknown := protocol.AsRefusal(err); unknown && !in.Export {
		batches.Rows = list.Of[batchRow](nil)
		out.Table, err = batches.Show(l, in.Query)
		return out, err
	}
	if err != nil {
		return out, err
	}
	receive, own, err := p.stockRights(l, l.Actor)
	if err != nil {
		return out, err
	}
	dispenses := slices.Contains(rx.CounterRoles, l.Actor.Role)
	all, err := p.forecasts(l)
	if err != nil {
		return out, err
	}
	out.Place, out.Receives, out.Own = p.ID, receive && dispenses, own && dispenses
	batches.Rows = list.Of(out.batchRows(l, p, all, dispenses))
	t, err := list.ShowAll(l, in.Query, batches.Show, p.orders(l, all).Show, p.receiptList(l, dispenses).Show)
	if err != nil {
		return out, err
	}
	out.Table, out.Shortages, out.Receipts = t[0], t[1], t[2]
	return out, nil
}

type batchRow struct {
	ShelfLot
	name, days screen.Cell
	state      *screen.Mark
}

var batchColumns = []list.Column[batchRow]{
	{Label: "药品", Medicine: true, Value: func(b *batchRow) any { return b.name }},
	{Label: "批号", Value: func(b *batchRow) any { return b.Batch }},
	{Label: "有效期到", Value: func(b *batchRow) any { return b.Expires }},
	{Label: "单位", Value: func(b *batchRow) any { return list.Word(b.Unit) }},
	{Label: "数量", Value: func(b *batchRow) any { return b.Amount(b.Packs) }},
	{Label: "状态", Value: func(b *batchRow) any { return b.state }},
	{Label: "本药可用天数", Value: func(b *batchRow) any { return b.days }},
}

// batchRows puts those that need attention first.
func (out *ListPage) batchRows(l *care.Look, p Pharmacy, all []*forecast, linked bool) (rows []batchRow) {
	for _, f := range all {
		s := f.stock
		out.InTransit = out.InTransit || f.transit > 0
		if !s.Tracked {
			continue
		}
		out.TooNew = out.TooNew || f.observed == 0
		for _, book := range s.books {
			if p.Site != l.Site() && book.At.After(out.AsOf) {
				out.AsOf = book.At
			}
		}
		lots, m := s.Lots, &s.medicine
		name := screen.Cell{Text: m.Generic, Note: m.Strength, Recorded: true}
		if linked {
			name.Href = p.lotsPath(l, s.id)
		}
		if len(lots) == 0 {
			lots = []ShelfLot{{}}
		}
		for _, lot := range lots {
			mark := lot.mark(l.Now(), m)
			if mark.Kind == screen.Good && f.low() {
				mark = &screen.Mark{Kind: screen.Warn, Text: "即将用完"}
			}
			rows = append(rows, batchRow{ShelfLot: lot, name: name, days: f.daysCell(), state: mark})
		}
	}
	urgency := map[screen.Kind]int{screen.Bad: -2, screen.Warn: -1}
	sorting.SortFunc(rows, func(a, b batchRow) int {
		return cmp.Or(urgency[a.state.Kind]-urgency[b.state.Kind],
			cmp.Compare(a.name.Text+a.name.Note+a.Expires+a.Batch, b.name.Text+b.name.Note+b.Expires+b.Batch))
	})
	return rows
}

// filter passes the place on to a list's other pages.
func (p Pharmacy) filter() []screen.Field {
	return []screen.Field{{Name: "place", Value: string(p.ID)}}
}

func (p Pharmacy) receiptList(l *care.Look, linked bool) list.List[list.Values] {
	return list.List[list.Values]{
		Name: "receipts", Title: "入库记录", Empty: "暂无入库记录",
		Path: listPath, Filters: p.filter(), Columns: receiptColumns, History: true,
		Rows: list.Mapped(care.Each(l, ReceiptKind, p.receiptQuery(ReceiptsByPlace)), func(f care.Found[Receipt]) (list.Values, error) {
			return f.Value.row(l, f.Ref.ID, linked)
		}),
	}
}

// Amount is whole unless a pack is split, which reads 43 盒 4 片.
func (l *ShelfLot) Amount(whole any) any {
	if l.Pieces == 0 {
		return whole
	}
	return fmt.Sprintf("%d %s %d %s", l.Packs, l.Unit, l.Pieces, l.Piece)
}

func (l *ShelfLot) mark(now time.Time, m *chart.Medicine) *screen.Mark {
	switch lot := (medicationdispense.Lot{Expires: l.Expires}); {
	case !m.Usable(now):
		return &screen.Mark{Kind: screen.Bad, Text: "已停用或召回"}
	case l.Stopped:
		return &screen.Mark{Kind: screen.Bad, Text: "已停售"}
	case l.Forked:
		return &screen.Mark{Kind: screen.Bad, Text: "结存不确定，请盘点"}
	case l.Packs < 0: // the county reversed a receipt from which an offline station had sold
		return &screen.Mark{Kind: screen.Bad, Text: "账面为负，请盘点"}
	case l.Quantity() == 0:
		return &screen.Mark{Kind: screen.Warn, Text: "缺货"}
	case !Outlasts(lot, now, 1):
		return &screen.Mark{Kind: screen.Bad, Text: "已过期，请报损"}
	case l.PerPack != max(m.Pack, 1):
		return &screen.Mark{Kind: screen.Bad, Text: "包装与目录不符"}
	case !Outlasts(lot, now, nearExpiryDays):
		return &screen.Mark{Kind: screen.Warn, Text: "近效期"}
	}
	return &screen.Mark{Kind: screen.Good, Text: string(InStock)}
}

// ShowStock puts a pharmacy's usable batches beside each line, and proposes those that expire first.
func (p Pharmacy) ShowStock(r protocol.Reader, rows []rx.Row) error {
	for i := range rows {
		row := &rows[i]
		lots, _, err := p.Lots(r, row.Medicine)
		if err != nil {
			return err
		}
		s, err := p.Shelf(r, row.Medicine)
		if err != nil {
			return err
		}
		row.PackUnit = rx.PackUnit(&s.medicine)
		picked, _ := pickLots(r.Now(), lots, row.Packs, row.Days)
		var batches []string
		for _, l := range picked {
			batches = append(batches, l.Batch)
		}
		row.Batch, row.Short = strings.Join(batches, BatchSeparator), s.Lacks(r.Now(), &row.PrescriptionLine, 0)
		row.Lots = slices.DeleteFunc(lots, func(l medicationdispense.Lot) bool { return !Outlasts(l, r.Now(), row.Days) })
	}
	return nil
}

// Availability is whether a place can fill a prescription, in the words that residents read.
type Availability string

const (
	InStock      Availability = "有药"
	OutOfStock   Availability = "药不够"
	WasStocked   Availability = "上次查询时有药"
	WasShort     Availability = "可能缺药，请先问"
	StockUnknown Availability = "有没有药请先问"
)
