package tables

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// stocked is a medicine that a pharmacy keeps.
type stocked struct {
	pharmacy prescription.Pharmacy
	medicine care.ID
}

var stockedMedicines = expand(organisations.rows, func(s *snapshot, o *care.Found[care.Organisation]) (out []stocked, _ error) {
	pharmacy, err := prescription.FindPharmacy(s.all, o.Ref.ID)
	if err != nil {
		return nil, err
	}
	all, err := pharmacy.Medicines(s.all)
	for _, medicine := range all {
		out = append(out, stocked{pharmacy, medicine})
	}
	return out, err
})

func (k *stocked) cells(position int, batch, expires string, more ...cell) []cell {
	return append([]cell{
		text("organisation_id", k.pharmacy.ID, "The pharmacy, in organisations."),
		text("medicine_id", k.medicine, "In medicines."),
		integer("position", position, "Its place among this pharmacy's rows of the medicine, from 1."),
		text("batch", batch, "The batch number."),
		date("expires_on", expires, "Its last day of use."),
	}, more...)
}

type movement struct {
	stocked
	line     prescription.LedgerLine
	position int
}

// walkLedgers streams, since a pharmacy's ledgers may be too long to hold.
func walkLedgers(s *snapshot, emit func(*movement) error) error {
	return stockedMedicines.each(s, func(k *stocked) error {
		position := 0
		return k.pharmacy.WalkLedger(s.all, k.medicine, func(l *prescription.LedgerLine) error {
			if err := s.ctx.Err(); err != nil {
				return err
			}
			position++
			return emit(&movement{*k, *l, position})
		})
	})
}

var stockMovements = table[movement]{
	name:    "stock_movements",
	key:     "organisation_id, medicine_id, position",
	meaning: "One row for each batch of each entry in a stock ledger. A mistake is corrected by a further entry.",
	rows:    source[movement]{stockedMedicines.index, walkLedgers},
	cells: func(r *movement) []cell {
		l, m := &r.line, &r.line.Movement
		var cost care.Fen
		if l.Receipt.Cost != nil {
			cost = *l.Receipt.Cost
		}
		return r.cells(r.position, l.Batch, l.Expires,
			text("movement_id", l.ID, "The entry. NULL, like its type, if release 0.3 or earlier made it."),
			text("type", m.Type, "receipt, hand-out, return, count, write-off, reversal, transfer-out, transfer-in or "+
				"transfer-back; codes, stop and resume move nothing."),
			instant("moved_at", m.At, "When it was booked."),
			day(m.At),
			text("staff_id", m.By, "Who booked it."),
			integer("pieces", l.Quantity, "The change in the smallest unit; negative if it left."),
			optional("pieces_per_pack", l.PerPack, "Of this batch."),
			optional("pack_price_fen", l.Price, "The selling price then."),
			integer("pack_cost_fen", cost, "Of a receipt that states it.").known(l.Receipt.Cost != nil),
			optional("kilogram_cost_fen", l.Receipt.CostPerKg, "Of a herb's receipt, whose pack_cost_fen is rounded."),
			text("supplier", l.Receipt.Supplier, "Of a receipt."),
			text("delivery_note", l.Receipt.Document, "Of a receipt."),
			text("transfer_id", m.Transfer, "It is equal at both ends of a transfer."),
			text("reason", m.Why, "As it was typed."),
		)
	},
}

type batch struct {
	stocked
	number, expires, piece    string
	position, pieces, perPack int
	stopped, uncertain        bool
}

var stockBatches = table[batch]{
	name:    "stock_batches",
	key:     "organisation_id, medicine_id, position",
	meaning: "One row for each batch on a shelf at the time of the backup. A batch leaves the books a year after it expired.",
	rows: expand(stockedMedicines, func(s *snapshot, k *stocked) (out []batch, _ error) {
		shelf, err := k.pharmacy.Shelf(s.all, k.medicine)
		if err != nil {
			return nil, err
		}
		for i, l := range shelf.Lots {
			out = append(out, batch{
				stocked:   *k,
				position:  i + 1,
				number:    l.Batch,
				expires:   l.Expires,
				piece:     l.Piece,
				pieces:    l.Quantity(),
				perPack:   l.PerPack,
				stopped:   l.Stopped,
				uncertain: l.Forked,
			})
		}
		return out, nil
	}),
	cells: func(b *batch) []cell {
		return b.cells(b.position, b.number, b.expires,
			integer("pieces", b.pieces, "The balance in the smallest unit."),
			text("piece", b.piece, "That unit."),
			optional("pieces_per_pack", b.perPack, "Of this batch."),
			boolean("stopped", b.stopped, "It may not be sold."),
			boolean("uncertain", b.uncertain, "Concurrent entries were merged, and nobody has counted it since."),
		)
	},
}
