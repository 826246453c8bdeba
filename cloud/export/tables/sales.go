package tables

import (
	"cmp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// soldLine is a line of a sale, or of a return.
type soldLine struct {
	subject
	billing.BillLine
	id, visit, place care.ID
	sale             billing.Sale // or the return
	original         billing.Sale
	position         int
}

var billLines = table[soldLine]{
	name:    "bill_lines",
	key:     "sale_id, position",
	meaning: "One row for each line of a counter's sale or return. The sum of revenue_fen is revenue, as in the cash close.",
	rows:    expand(chartRecords[billing.Sale](billing.KindSale), readSale),
	cells: func(l *soldLine) []cell {
		sign, free := 1, l.original.Paid == billing.SoldFree
		if l.sale.Of != "" {
			sign = -1
		}
		revenue := care.Fen(sign) * l.Fen
		if free {
			revenue = 0
		}
		return l.personal(
			text("sale_id", l.id, "The sale or return."),
			integer("position", l.position, "Its place among the lines, from 1."),
			text("returns_sale_id", l.sale.Of, "Of a return: the sale that it reverses."),
			text("bill_id", l.original.Order, "In bills."),
			visitCell(l.visit),
			text("prescription_id", l.original.Prescription, "The prescription that the sale dispensed."),
			instant("booked_at", l.sale.At, "A return counts at its own time."),
			day(l.sale.At),
			text("organisation_id", l.place, "The seller, in organisations."),
			text("cashier_id", l.sale.By, "In staff."),
			text("type", l.Type, "fee (the general visit fee), medicine, herb, treatment or material."),
			text("code", l.Code, "A medicine_id, or a code of the price list."),
			text("name", l.Name, "As on the receipt."),
			text("unit", l.Unit, "Of the quantity; of a medicine, its pack."),
			integer("unit_price_fen", l.Price, "The price of one unit.").known(l.PerKg == 0),
			optional("kilogram_price_fen", l.PerKg, "In its place, of a herb whose gram costs a fraction of a fen."),
			integer("quantity", sign*l.Quantity, "Whole units; negative in a return."),
			integer("loose_pieces", sign*l.Pieces, "Of a split pack, on top of the quantity."),
			optional("pieces_per_pack", l.PerPack, "Of a pack that can be split."),
			boolean("free", free, "It was given free of charge."),
			integer("revenue_fen", revenue, "Negative in a return, and zero if it was free."),
		)
	},
}

// readSale gives a sale's lines with those of its returns, and none for a return.
func readSale(s *snapshot, r *charted[billing.Sale]) (out []soldLine, _ error) {
	if r.value.Of != "" {
		return nil, nil
	}
	net, err := billing.ReadSale(s.all, r.id)
	if err != nil {
		return nil, err
	}
	b, err := s.readBill(net.Order, net.Person)
	if err != nil {
		return nil, err
	}
	line := soldLine{subject: r.subject, id: r.id, original: net.Sale}
	var locked, withheld bool
	line.visit, locked, err = s.visitOf(cmp.Or(net.Visit, b.invoice.Visit))
	if err != nil {
		return nil, err
	}
	if net.Prescription != "" {
		withheld, err = prescription.Withheld(s.all, net.Prescription)
		if err != nil {
			return nil, err
		}
	}
	line.protected = line.protected || locked || withheld
	line.place, err = care.StoredPlace(s.all, net.Place, net.Site)
	if err != nil {
		return nil, err
	}
	for n, sale := range append([]billing.Sale{net.Sale}, net.Returns...) {
		if n > 0 {
			line.id = billing.ReturnID(r.id, n)
		}
		for i, l := range sale.Lines {
			line.sale, line.BillLine, line.position = sale, l, i+1
			out = append(out, line)
		}
	}
	return out, nil
}
