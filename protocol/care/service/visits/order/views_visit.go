package order

import (
	"cmp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// OfVisit lists a patient's requisitions for the page of a visit. An order names no visit, so these are the ones of the
// visit's day. It is nil if there are none, or the viewer may not read them.
func OfVisit(l *care.Look, note care.ID) (*screen.Table, error) {
	visit, _, err := care.Read(l, chart.VisitNoteKind, note)
	if err != nil {
		return nil, err
	}
	consented, err := l.MayShow(visit.Person, care.ConsentHealth)
	if err != nil {
		return nil, err
	}
	if !consented {
		return nil, nil
	}
	q := servicerequest.RequestsByPerson.For(visit.Person).Since(care.StartOfDay(visit.At))
	q.To = q.From.AddDate(0, 0, 1)
	found, err := care.All(l, servicerequest.RequestKind, q)
	if err != nil {
		return nil, err
	}
	orders, err := requisitions(l, found)
	if err != nil {
		return nil, err
	}
	if len(orders) == 0 {
		return nil, nil
	}
	t := table("当天申请的医院检查（另行收费）", "", "检查项目", "预约时间", "状态", "整单费用")
	for _, members := range orders {
		rows, err := visitRows(l, members)
		if err != nil {
			return nil, err
		}
		t.Rows = append(t.Rows, rows...)
	}
	return &t, nil
}

// visitRows has a row for each test. The requisition is paid as a whole, so its fee stands in the first.
func visitRows(l *care.Look, members []*servicerequest.ServiceRequest) (rows []screen.Row, _ error) {
	fee, err := feeCell(l, leading(members))
	if err != nil {
		return nil, err
	}
	for _, m := range members {
		status, err := billedNotice(l, m) // knows of a payment that the county has yet to hear of
		if err != nil {
			return nil, err
		}
		rows = append(rows, screen.Row{Cells: []screen.Cell{
			{Text: cmp.Or(care.Nameable(m.Name), "检查申请"), Href: requestPath(m)},
			{Text: screen.Stamp(m.Start)},
			{Mark: &screen.Mark{Kind: status.Kind, Text: status.Title}},
			fee,
		}})
		fee = screen.Cell{}
	}
	return rows, nil
}

// feeCell gives the requisition's price, and leads to its payment or says why that is not taken here.
func feeCell(l *care.Look, s *servicerequest.ServiceRequest) (screen.Cell, error) {
	c, err := chargeOf(l, s)
	if err != nil {
		return screen.Cell{}, err
	}
	pay, err := billing.PayPromptFor(l, c)
	if err != nil {
		return screen.Cell{}, err
	}
	cell := screen.Cell{Text: "¥" + c.Total().Yuan()}
	switch {
	case pay != nil && pay.Due > 0:
		cell.Text = "¥" + pay.Due.Yuan()
		if pay.Href != "" {
			cell.Buttons = []screen.Button{{Label: "去收款", Href: pay.Href}}
		}
	case pay != nil && pay.Refunding > 0:
		cell.Note, cell.Href = "退款中", pay.Href
	case pay != nil && pay.Paid > 0:
		cell.Note, cell.Href = "已缴费", pay.Href
	case c.Cancelled, c.Total() == 0:
		return screen.Cell{}, nil
	case s.Is(servicerequest.Requested, servicerequest.InReview):
		cell.Note = "县里确认后才能收费"
	case s.Status == servicerequest.Active:
		cell.Note = "检查当天到医院窗口交"
	}
	return cell, nil
}
