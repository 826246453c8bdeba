package stock

import (
	"fmt"
	"iter"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

var movementNames = map[MovementType]string{
	MovedIn:           "药品入库",
	MovedOut:          "发药",
	MovedBack:         "退药入库",
	MovedCount:        "盘点",
	MovedWriteOff:     "整批报损",
	MovedReversal:     "冲销入库",
	MovedCodes:        "补扫追溯码",
	MovedStop:         "批号停售",
	MovedResume:       "解除停售",
	movedTransferOut:  "调拨出库",
	movedTransferIn:   "调拨入库",
	movedTransferBack: "调拨退回",
	"":                "未注明类型",
}

type LedgerInput struct {
	list.Query
	Medicine care.ID `json:"medicine"`
	Place    care.ID `json:"place,omitempty"` // in the county; empty: the user's own
}

// LotsPage has one medicine's batches and movements.
type LotsPage struct {
	Place, Medicine care.ID
	Name, Pharmacy  string
	Path            string
	Split           bool
	Lots            []ShelfLot
	MayCount        bool
	Stops           []stopRow
	Fields          []screen.Field // to stop a batch
	Ledger          screen.Table

	batches []string // on the shelf, or in the ledger up to this page
}

type stopRow struct {
	BatchNote
	From string        // the name of its Origin
	Why  *screen.Field // to resume it
}

func whyField(apart string) screen.Field {
	return screen.Field{Name: "why", Apart: apart, Label: "原因", MaxLength: 200}
}

// CountFields are those of the nth lot's stocktake.
func (p LotsPage) CountFields(n int) []screen.Field {
	packs := screen.Field{Name: "counted", Apart: strconv.Itoa(n), Label: "实有数量", Hint: "整批报损写 0", Type: "number", Width: 8}
	loose := packs
	packs.Unit = p.Lots[n].Unit
	if p.Lots[n].Pieces == 0 && !p.Split {
		return []screen.Field{packs, whyField(strconv.Itoa(n))}
	}
	loose.Name, loose.Label, loose.Optional = "countedPieces", "拆零剩余", true
	loose.Hint = "不填则不变；但实有数量写 0 又不填这里，拆零的一并报损"
	return []screen.Field{packs, loose, whyField(strconv.Itoa(n))}
}

func lotsView() care.View {
	v := care.View{Name: "prescription.lots", Roles: rx.CounterRoles, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in LedgerInput) (out LotsPage, err error) {
		place, err := shownPlace(l, in.Place)
		if err != nil {
			return out, err
		}
		p, err := FindPharmacy(l, place)
		if err != nil {
			return out, err
		}
		mayStop, mayCount, err := p.stockRights(l, l.Actor)
		if err != nil {
			return out, err
		}
		s, err := p.Shelf(l, in.Medicine)
		if err != nil {
			return out, err
		}
		out = LotsPage{
			Place:    p.ID,
			Medicine: s.id,
			Name:     s.medicine.Generic + " " + s.medicine.Strength,
			Pharmacy: p.Name,
			Path:     p.lotsPath(l, s.id),
			Split:    s.medicine.Splittable(),
			Lots:     s.Lots,
			MayCount: mayCount,
		}
		if err := out.listStops(l, p, s, mayStop); err != nil {
			return out, err
		}
		for _, lot := range s.Lots {
			out.addBatch(lot.Batch)
		}
		out.Ledger, err = list.List[list.Values]{
			Title: "库存台账（按最小单位计）", Path: lotsPath(s.id), File: out.Name + "-" + rx.DayOf(l.Now()), Filters: p.filter(), History: true,
			Columns: list.Positional([]string{"时间", "业务类型", "批号", "增减", "本批结存", "经办人", "原因"}),
			Rows:    out.ledgerRows(l, p, s),
		}.Show(l, in.Query)
		if err != nil {
			return out, err
		}
		if mayStop {
			err = out.offerStop(l, p, s)
		}
		return out, err
	})
}

// lotsPath names the place in the county, which shows every pharmacy.
func (p Pharmacy) lotsPath(r protocol.Reader, medicine care.ID) string {
	if r.Site() != protocol.County {
		return lotsPath(medicine)
	}
	return lotsPath(medicine) + "?place=" + string(p.ID)
}

func (out *LotsPage) listStops(l *care.Look, p Pharmacy, s *shelf, mayStop bool) error {
	for _, writer := range p.writers() {
		for _, n := range s.books[writer].Notes {
			if n.Stopped == "" {
				continue
			}
			row := stopRow{BatchNote: n}
			if n.Origin != "" {
				origin, err := care.ReadOrNone(l, care.OrganisationKind, n.Origin)
				if err != nil {
					return err
				}
				row.From = origin.Name
			}
			mayResume, err := p.mayResume(l, l.Actor, s.id, &n)
			if err != nil {
				return err
			}
			if mayStop && mayResume && writer == l.Site() {
				why := whyField("-resume" + strconv.Itoa(len(out.Stops)))
				row.Why = &why
			}
			out.Stops = append(out.Stops, row)
		}
	}
	return nil
}

// offerStop includes the ledger's sold-out batches, which patients may still have injected or bring back.
func (out *LotsPage) offerStop(r *care.Look, p Pharmacy, s *shelf) error {
	countyWide, err := actsForCounty(r, r.Actor)
	if err != nil {
		return err
	}
	field := screen.Field{Name: "batch", Label: "批号", Type: "select", Width: 20}
	if out.Ledger.Pager.Next != "" {
		field.Hint = "早已发完的批号，请先在台账中查询"
	}
	for _, batch := range out.batches {
		expires, err := p.expiryOf(r, s, batch)
		if err != nil {
			return err
		}
		may, err := p.mayStop(r, s, batch, countyWide)
		if err != nil {
			return err
		}
		if expires >= oldestExpiry(r.Now()) && may {
			field.Options = append(field.Options, screen.Option{Value: batch, Label: batch})
		}
	}
	if field.Options != nil {
		field.Options = slices.Insert(field.Options, 0, screen.Option{Label: "请选择"})
		out.Fields = []screen.Field{field, whyField("-stop")}
	}
	return nil
}

func (out *LotsPage) addBatch(batch string) {
	if !slices.Contains(out.batches, batch) {
		out.batches = append(out.batches, batch)
	}
}

// ledgerRows works each batch's balance back from the stored one.
func (out *LotsPage) ledgerRows(l *care.Look, p Pharmacy, s *shelf) iter.Seq2[list.Values, error] {
	return func(yield func(list.Values, error) bool) {
		later := map[medicationdispense.Lot]int{}
		// Each round reads further back. The first fills a page.
		for done, most := 0, 64; ; done, most = most, most*4 {
			found, err := p.movements(l, s, most)
			if err != nil {
				yield(list.Values{}, err)
				return
			}
			for _, f := range found[done:] {
				for _, line := range f.Value.Lines {
					if line.Medicine != s.id {
						continue
					}
					out.addBatch(line.Batch)
					lot := medicationdispense.Lot{Batch: line.Batch, Expires: line.Expires}
					if !yield(movementRow(l, &f, &line, s.quantity(lot.Batch, lot.Expires)-later[lot])) {
						return
					}
					later[lot] += line.Quantity
				}
			}
			if len(found) < most {
				return
			}
		}
	}
}

func movementRow(r protocol.Reader, f *care.Found[Movement], line *MovementLine, balance int) (list.Values, error) {
	m := &f.Value
	var change, left any
	if line.Quantity != 0 {
		change = fmt.Sprintf("%+d", line.Quantity)
	}
	if line.Expires >= oldestExpiry(r.Now()) { // otherwise no balance is stored
		left = balance
	}
	kind := screen.Cell{Text: movementNames[m.Type]}
	if m.Type == MovedIn || m.Type == MovedCodes {
		kind.Href = ReceiptPath(f.Ref.ID)
	}
	if m.Transfer != "" {
		kind.Href = transferPath(m.Transfer)
	}
	if m.Origin != "" { // the program passed on another place's stop
		origin, err := care.ReadOrNone(r, care.OrganisationKind, m.Origin)
		return list.Values{Cells: []any{m.At, kind, line.Batch, change, left, origin.Name, m.Why}}, err
	}
	by, err := forms.StaffName(r, m.By)
	return list.Values{Cells: []any{m.At, kind, line.Batch, change, left, by, m.Why}}, err
}

type ReceiptPage struct {
	Receipt
	ID             care.ID
	Pharmacy, Next string
	Table, Twins   screen.Table
	Fields         []screen.Field // to reverse it
	Refused        string         // zh-CN: why not
	CostFields     []screen.Field // if it was booked without a cost, and the reader may give one
}

func receiptView() care.View {
	v := care.View{Name: "prescription.receipt", Roles: rx.CounterRoles, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in ReceiptInput) (ReceiptPage, error) {
		out := ReceiptPage{ID: in.Receipt}
		doubled, err := standingTwins(l, in.Receipt)
		if err != nil {
			return out, err
		}
		if out.Receipt, _, err = readReceipt(l, in.Receipt); err != nil {
			return out, err
		}
		if out.Table, err = receiptTable(l, "入库记录", false, in.Receipt); err != nil {
			return out, err
		}
		if out.Twins, err = receiptTable(l, "重复入库", true, doubled...); err != nil {
			return out, err
		}
		_, _, err = receiptToCost(l, l.Actor, in.Receipt)
		if err == nil {
			out.CostFields = []screen.Field{costField}
		} else if !care.IsRefusal(err) {
			return out, err
		}
		p, _, err := reversalOf(l, l.Actor, in.Receipt)
		out.Pharmacy, out.Next = p.Name, p.lotsPath(l, out.Medicine)
		if no, refused := protocol.AsRefusal(err); refused {
			out.Refused = no.Words
			return out, nil
		}
		out.Fields = []screen.Field{whyField("")}
		return out, err
	})
}

var receiptColumns = list.Positional([]string{"时间", "药品", "批号", "数量", "供货单位", "进货单价（元）", "追溯码"})

// receiptTable shows a few receipts, without paging or controls.
func receiptTable(l *care.Look, caption string, linked bool, ids ...care.ID) (screen.Table, error) {
	rows := list.Mapped(list.Of(ids), func(id care.ID) (list.Values, error) {
		receipt, _, err := readReceipt(l, id)
		if err != nil {
			return list.Values{}, err
		}
		return receipt.row(l, id, linked)
	})
	t, err := list.List[list.Values]{Title: caption, Columns: receiptColumns, Rows: rows}.Show(l, list.Query{Print: true})
	t.Controls = nil
	return t, err
}

func (r *Receipt) row(l *care.Look, id care.ID, linked bool) (list.Values, error) {
	m, _, err := chart.FindMedicine(l, r.Medicine)
	if err != nil {
		return list.Values{}, err
	}
	reversed, err := isReversed(l, id)
	if err != nil {
		return list.Values{}, err
	}
	at, cost := screen.Cell{Text: screen.Stamp(r.At)}, ""
	if linked {
		at.Href = ReceiptPath(id)
	}
	if reversed {
		at.Mark = &screen.Mark{Kind: screen.Warn, Text: "已冲销"}
	}
	switch {
	case r.CostPerKg != 0:
		cost = r.CostPerKg.Yuan() + "/kg"
	case r.Cost != nil:
		cost = r.Cost.Yuan()
	}
	lot := ShelfLot{SoldLot: billing.SoldLot{Packs: r.Packs, Pieces: r.Pieces}, PerPack: m.Pack, Unit: m.PackedIn(), Piece: m.Piece}
	amount := lot.Amount(screen.Cell{Text: strconv.Itoa(r.Packs), Note: lot.Unit})
	supplier := screen.Cell{Text: r.Supplier, Note: r.Document, Recorded: true, NoteRecorded: true}
	return list.Values{Cells: []any{at, m.Generic, r.Batch, amount, supplier, cost, len(r.Codes)}}, nil
}
