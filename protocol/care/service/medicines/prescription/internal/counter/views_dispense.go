package counter

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// DispenseRow is a prescribed line with what the dispenser needs now.
type DispenseRow struct {
	rx.Row
	Now      *billing.BillLine // what the form proposes, if that is not the prescribed quantity
	SkinTest *administration.SkinStatus
}

// DispenseRows are Rows for the table of medicines.
func (p CounterPage) DispenseRows() (out []DispenseRow) {
	for i, row := range p.Rows {
		r := DispenseRow{Row: row, SkinTest: p.skinTests[row.Medicine]}
		if r.SkinTest != nil { // its mark says where the test stands
			r.Tested = ""
		}
		if p.Checkout.Ready() && p.Checkout.EarlyFor.IsZero() {
			now := &p.Checkout.Medicines[i].BillLine
			if now.Quantity != row.Ordered.Quantity || now.Pieces != row.Ordered.Pieces {
				r.Now = now
			}
		}
		out = append(out, r)
	}
	return out
}

// show puts the prescription above its checkout.
func (p *CounterPage) show(l *care.Look, b *draft, action protocol.ActionName, next string) (err error) {
	if p.Checkout, err = b.form(l, action, next); err != nil {
		return err
	}
	t := b.next
	if t == nil {
		return nil
	}
	l.Saw(t.choice.Person, 1)
	p.Code, p.Sheet, p.Recheck = t.code, t.sheet, t.check
	p.Checkout.Alerts = nil // the page lists them all
	for i := range t.sheet.Lines {
		p.Rows = append(p.Rows, rx.RowOf(&t.portions[i].PrescriptionLine))
	}
	if p.Instruction, err = parts.CountyInstruction(l, t.site, t.note); err != nil {
		return err
	}
	p.Instruction = cmp.Or(p.Instruction, t.sheet.Instruction)
	if p.Revised, err = t.noteNotice(l); err != nil {
		return err
	}
	rx.AddDosePerKg(p.Rows, t.childKg)
	if t.choice.Shipment != "" {
		s, err := rx.FindShipment(l, t.choice.Shipment)
		if err != nil {
			return err
		}
		p.Parcel, p.Waybill = &s, screen.Field{Name: "waybill", Label: "运单号", MaxLength: 40, Width: 24}
		p.Checkout.Fields = []screen.Field{p.Waybill}
	}
	if !b.onBill() && !p.Checkout.Estimated() { // the prompt would ask for the whole price beside the own share
		if p.Pay, err = PayPrompt(l, t.right.Prescription); err != nil {
			return err
		}
	}
	if err := p.addSkinTests(l, t); err != nil {
		return err
	}
	return p.addShelf(l, b)
}

// addShelf lists the batches in stock. A line is short only if they do not cover what goes out now.
func (p *CounterPage) addShelf(r protocol.Reader, b *draft) error {
	if err := b.place.ShowStock(r, p.Rows); err != nil {
		return err
	}
	for i := range p.Rows {
		p.Rows[i].Short = p.Rows[i].Short && p.Checkout.Medicines[i].Short
	}
	return nil
}

// addSkinTests adds none at a station that has only the dispensing sheet. The prescription got there with negative tests.
func (p *CounterPage) addSkinTests(r protocol.Reader, t *pickup) (err error) {
	c := t.known
	if c == nil {
		read, err := rx.Read(r, t.right.Prescription)
		if err != nil {
			return forms.UnlessRefusal(err)
		}
		c = &read
	}
	p.skinTests, err = administration.SkinStatuses(r, c)
	return forms.UnlessRefusal(err)
}

// proposeBatches tries a line's draw, and names the batches that it would take.
func proposeBatches(r protocol.Reader, p stock.Pharmacy, l *chart.PrescriptionLine, sold billing.BillLine) (batches string, short bool, _ error) {
	h := stock.Picking{Sold: []billing.BillLine{sold}}
	h.Handout = medicationdispense.Handout{Place: p.ID, Site: p.Site, Lines: []medicationdispense.Given{{Medicine: l.Medicine, Packs: sold.Quantity + min(sold.Pieces, 1)}}}
	err := h.Draw(r, []chart.PrescriptionLine{*l}, "")
	if _, refused := protocol.AsRefusal(err); refused {
		return "", true, nil
	}
	return h.Lines[0].Batch, false, err
}
