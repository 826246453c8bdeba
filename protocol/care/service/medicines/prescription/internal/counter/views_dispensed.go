package counter

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
)

// dispensing is a row of dispensedToday.
type dispensing struct {
	care.Found[medicationdispense.Handout]
	name    string
	paid    screen.Cell
	buttons []screen.Button
}

// dispensedToday lists today's dispensings, newest first: a station's, or in the county the user's own.
func dispensedToday(l *care.Look, in list.Query) (_ screen.Table, err error) {
	q, inCounty := care.QueryToday(l, medicationdispense.AllHandouts), l.Site() == protocol.County
	if inCounty {
		q, err = care.IndexedOr(l, care.QueryToday(l, medicationdispense.HandoutsByBy.For(l.Actor.ID)), q)
		if err != nil {
			return screen.Table{}, err
		}
	}
	q.To, q.Latest = time.Time{}, true
	sheet := func(d *dispensing) string {
		if !inCounty { // a station may hold only the dispensing sheet
			return ""
		}
		return paths.Sheet(d.Value.Prescription)
	}
	return list.List[dispensing]{
		Name:    "dispensed",
		Title:   "今日发药",
		Path:    "/prescription/counter",
		History: true,
		Rows: list.From(l, q, func(f care.Found[medicationdispense.Handout]) (dispensing, bool) {
			return dispensing{Found: f}, f.Value.Site == l.Site() && (!inCounty || f.Value.By == l.Actor.ID)
		}),
		Fill:   func(d *dispensing) error { return d.fill(l) },
		Person: func(d *dispensing) care.ID { return d.Value.Person },
		Columns: []list.Column[dispensing]{
			{Label: "时间", Value: func(d *dispensing) any { return d.Value.At }, Link: sheet},
			{Label: "居民", Value: func(d *dispensing) any { return d.name }},
			{Label: "药费（元）", Value: func(d *dispensing) any { return d.Value.Fen }},
			{Label: "状态", Value: (*dispensing).state},
			{Label: "操作", PageOnly: true, Value: func(d *dispensing) any { return screen.Cell{Buttons: d.buttons} }},
		},
	}.Show(l, in)
}

func (d *dispensing) state() any {
	if d.Value.Back.IsZero() {
		return d.paid
	}
	return screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "已收回"}, Note: d.Value.Wrong, NoteRecorded: true}
}

func (d *dispensing) fill(l *care.Look) (err error) {
	if d.name, err = forms.PatientName(l, d.Value.Person); err != nil {
		return err
	}
	if d.name == "" {
		if c, none := care.ReadOrNone(l, medicationrequest.PharmacyChoiceKind, d.Value.Prescription); none == nil && c.Sheet != nil {
			d.name = c.Sheet.Name
		}
	}
	if !d.Value.Back.IsZero() {
		return nil
	}
	sale, err := billing.ReadSale(care.Unmasked(l), d.Ref.ID)
	if errors.Is(err, protocol.ErrNotFound) { // a stored hand-out may have no sale
		sale.Paid = d.Value.Paid
	} else if err != nil {
		return err
	}
	if d.paid, err = paidBy(l, &sale); err != nil {
		return err
	}
	d.buttons, err = correctionButtons(l, &d.Value, d.Ref.ID, &sale.Sale)
	return err
}

// correctionButtons lead to what can still be done about a dispensing that was not taken back.
func correctionButtons(
	l *care.Look, h *medicationdispense.Handout, id care.ID, sale *billing.Sale,
) (out []screen.Button, _ error) {
	_, _, err := toTakeBack(care.Unmasked(l), h, id)
	if err == nil {
		out = append(out, screen.Button{Label: "发药差错", Icon: "undo-2", Look: screen.Quiet, Href: "/prescription/back/" + string(id)})
	}
	if err := forms.UnlessRefusal(err); err != nil {
		return nil, err
	}
	if sale.Order == "" {
		return out, nil
	}
	out = append(out, screen.Button{Label: "退药退费", Icon: "receipt", Look: screen.Quiet, Href: paths.Sale(id)})
	if sale.Paid != billing.SoldInsurance {
		return out, nil
	}
	next, err := nextMoneyStep(l, sale.Order)
	return append(out, next...), err
}

// nextMoneyStep is the button for what is still open on an insured order. A settled order has none.
func nextMoneyStep(l *care.Look, order care.ID) ([]screen.Button, error) {
	label := "看缴费记录"
	invoice, err := billing.InvoiceOf(care.Unmasked(l), l.Roster(), order)
	if err == nil {
		label = invoice.Step().Button
	} else if !errors.Is(err, protocol.ErrNotFound) { // a station may hold only the dispensing sheet
		return nil, err
	}
	if label == "" {
		return nil, nil
	}
	return []screen.Button{{Label: label, Icon: "shield-check", Href: billing.OrderPath(order)}}, nil
}
