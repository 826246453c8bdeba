package stock

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

const transfersPath = "/prescription/transfers"

func transferPath(id care.ID) string { return "/prescription/transfer/" + string(id) }

// Mark is the transfer's state.
func (t *transfer) Mark() *screen.Mark {
	accepted := packsIn(t.steps[stepArrival].Lines) > 0
	switch {
	case t.inTransit():
		return &screen.Mark{Kind: screen.Warn, Text: "在途"}
	case t.unsettled():
		return &screen.Mark{Kind: screen.Warn, Text: "有差异，待调出方处理"}
	case t.has(stepCancel) && accepted:
		return &screen.Mark{Kind: screen.Calm, Text: "撤销时已收货，按实收记账"}
	case t.has(stepCancel):
		return &screen.Mark{Kind: screen.Calm, Text: "调拨已撤销"}
	case t.has(stepReturn):
		return &screen.Mark{Kind: screen.Good, Text: "差异已处理"}
	}
	return &screen.Mark{Kind: screen.Good, Text: "已收货"}
}

type transfersPage struct {
	Suppliers []Pharmacy
	Orders    screen.Table // the latest, from and to each pharmacy
	Own       Pharmacy
	Table     screen.Table
}

func showTransfers(l *care.Look, in list.Query) (out transfersPage, err error) {
	if out.Own, err = ownPharmacy(l, l.Actor); err != nil {
		return out, err
	}
	if out.Suppliers, err = out.Own.suppliers(l); err != nil {
		return out, err
	}
	if err := out.addOrders(l); err != nil {
		return out, err
	}
	var open, done []list.Values
	for _, index := range []protocol.Query{transfersByTo, transfersByFrom} {
		all, err := transfers(l, index, out.Own.ID)
		if err != nil {
			return out, err
		}
		for _, t := range all {
			next, _, err := t.next(l, out.Own)
			if err != nil {
				return out, err
			}
			number := screen.Cell{Text: t.Document, Href: transferPath(t.ID), Recorded: true}
			if next == stepArrival {
				number.Note = "待确认收货"
			}
			row := list.Values{Cells: []any{number, t.steps[stepIssue].At, t.From.Name, t.To.Name, t.Mark()}}
			if next != "" {
				open = append(open, row)
			} else {
				done = append(done, row)
			}
		}
	}
	out.Table, err = list.List[list.Values]{
		Title: "调拨单", Empty: "暂无调拨单", Path: transfersPath, Rows: list.Of(append(open, done...)),
		Columns: list.Positional([]string{"调拨单号", "时间", "调出单位", "调入单位", "状态"}),
	}.Show(l, in)
	return out, err
}

func (out *transfersPage) addOrders(l *care.Look) error {
	out.Orders = screen.Table{Caption: "最近的订货单", Columns: forms.Columns("时间", "调出单位", "调入单位", "品种数", "操作")}
	var orders []supply
	places, err := forms.PlaceOptions(l, func(*care.Organisation) bool { return true })
	for _, o := range places {
		other := Pharmacy{ID: care.ID(o.Value), Name: o.Label}
		for _, s := range []supply{{From: out.Own, To: other}, {From: other, To: out.Own}} {
			order, found, err := care.One(l, transferKind, stepQuery(stepOrder, transfersByBetween, s.From.ID, s.To.ID))
			if err != nil {
				return err
			}
			if s.Order = order.Value; found && care.ReachHere(l).Has(s.To.ID) {
				orders = append(orders, s)
			}
		}
	}
	sorting.SortStableFunc(orders, func(a, b supply) int { return b.Order.At.Compare(a.Order.At) })
	for _, s := range orders {
		cells := []screen.Cell{
			{Text: screen.Stamp(s.Order.At)}, {Text: s.From.Name}, {Text: s.To.Name}, {Text: strconv.Itoa(len(s.Order.Lines))}, {},
		}
		if s.From == out.Own {
			cells[4] = screen.Cell{Text: "调拨出库", Href: transfersPath + "/" + string(s.To.ID)}
		}
		out.Orders.Rows = append(out.Orders.Rows, screen.Row{Cells: cells})
	}
	return err
}

type IssuePage struct {
	forms.CounterFields
	supply
	Rows []issueRow // what was ordered
	All  bool       // and then the rest of the shelf
}

type issueRow struct {
	transferLine
	Product *chart.Medicine
	Ordered bool
	Issued  int
	Lots    []medicationdispense.Lot
	Field   screen.Field
}

func showIssue(l *care.Look, in issueInput) (out IssuePage, err error) {
	if out.supply, err = readSupply(l, l.Actor, in.Station); err != nil {
		return out, err
	}
	var stocked []care.ID
	if out.All = in.All; in.All {
		if stocked, err = out.From.stocked(l); err != nil {
			return out, err
		}
	}
	lines := slices.Clone(out.Order.Lines)
	for _, id := range stocked {
		if !slices.ContainsFunc(out.Order.Lines, func(o transferLine) bool { return o.Medicine == id }) {
			lines = append(lines, transferLine{Medicine: id})
		}
	}
	issued, batches := supplied(out.Issues, out.Order.At), 0
	for i, line := range lines {
		s, err := out.From.Shelf(l, line.Medicine)
		if err != nil {
			return out, err
		}
		row := issueRow{transferLine: line, Product: &s.medicine, Ordered: i < len(out.Order.Lines), Issued: issued[s.id]}
		for _, lot := range s.Lots {
			if s.medicine.Usable(l.Now()) && lot.Packs > 0 && lot.unfit(l.Now(), &chart.PrescriptionLine{}, s.PackSize(0)) == nil {
				row.Lots = append(row.Lots, medicationdispense.Lot{Batch: lot.Batch, Expires: lot.Expires, Packs: lot.Packs})
			}
		}
		row.Field.Name = countField(s.id)
		picked, missing := pickLots(l.Now(), row.Lots, row.Packs-row.Issued, 1)
		if batches += len(picked); batches <= maxTransferLines {
			row.Field.Value = forms.CountText(row.Packs - row.Issued - missing)
		}
		if row.Ordered || row.Lots != nil {
			out.Rows = append(out.Rows, row)
		}
	}
	return out, nil
}

type TransferPage struct {
	forms.CounterFields
	Transfer *transfer
	Next     string
	Rows     []transferRow
	Early    []earlyReceipt
	Steps    []stepRow
	Why      screen.Field
}

type transferRow struct {
	transferLine
	Product              *chart.Medicine
	Accepted, Back, Lost int
	Field                screen.Field // without a Name if nothing is asked
}

type stepRow struct {
	Label, By, Why string
	At             time.Time
}

var stepLabels = [][2]string{{stepIssue, "调拨出库"}, {stepCancel, "撤销调拨"}, {stepArrival, "收货验收"}, {stepReturn, "处理差异"}}

// Field asks whether the receipt is of the transfer's goods.
func (e earlyReceipt) Field() screen.Field {
	options := []screen.Option{{Label: "请选择"}, {Value: "yes", Label: "是这批货，不再重复入库"}, {Value: "no", Label: "是另一次到货"}}
	return screen.Field{Name: "early." + string(e.ID) + ".same", Label: "是不是这批货", Type: "select", Options: options}
}

func showTransfer(l *care.Look, in transferInput) (out TransferPage, _ error) {
	t, err := readTransfer(l, in.Transfer)
	if err != nil {
		return out, err
	}
	own, err := ownPharmacy(l, l.Actor) // anybody else only reads
	if err := forms.UnlessRefusal(err); err != nil {
		return out, err
	}
	if out.Next, out.Early, err = t.next(l, own); err != nil {
		return out, err
	}
	out.Transfer, out.Why = t, whyField("")
	out.Why.Optional = out.Next != stepCancel
	for i, rest := range t.unaccepted() {
		m, _, err := chart.FindMedicine(l, rest.Medicine)
		if err != nil {
			return out, err
		}
		row := transferRow{transferLine: t.steps[stepIssue].Lines[i], Product: &m}
		row.Accepted = row.Packs - rest.Packs
		switch {
		case out.Next == stepReturn && rest.Packs > 0: // damaged or missing packs must not be restocked by default
			row.Field.Name = countField(i)
		case out.Next == stepArrival:
			row.Field = screen.Field{Name: countField(i), Value: strconv.Itoa(rest.Packs)}
		case t.has(stepCancel):
			row.Back = rest.Packs
		case t.has(stepReturn):
			row.Back = t.steps[stepReturn].Lines[i].Packs
			row.Lost = rest.Packs - row.Back
		}
		out.Rows = append(out.Rows, row)
	}
	for _, label := range stepLabels {
		if step := t.steps[label[0]]; t.has(label[0]) {
			by, err := forms.StaffName(l, step.By)
			if err != nil {
				return out, err
			}
			out.Steps = append(out.Steps, stepRow{label[1], by, step.Why, step.At})
		}
	}
	return out, nil
}
