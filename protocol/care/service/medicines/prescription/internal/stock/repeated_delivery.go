package stock

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// likeness says why a delivery may be one that is already booked.
type likeness int

const (
	newDelivery  likeness = iota
	sameRow               // its note has booked this batch, quantity and cost
	sameNote              // its note has booked this batch, with another quantity or cost
	lacksNumber           // the batch is known, and the delivery has no note number to tell it apart
	lackedNumber          // the batch was booked without a note number
)

// listing is how many rows of a note have a delivery's batch, and how many of those are equal to it. Zero stands for one.
type listing struct{ batch, equal int }

type earlierBooking struct {
	likeness likeness
	receipts []Receipt // that it is like, newest first; none for stock that has no receipt
}

// bookedBefore is the one rule by which the form and the import notice a delivery that is entered again.
func (p Pharmacy) bookedBefore(r protocol.Reader, in *StockDelivery, m *chart.Medicine, listed listing) (earlierBooking, error) {
	batch, document := BatchNumber(in.Batch), BatchNumber(in.Document)
	s, err := p.Shelf(r, in.Medicine)
	if err != nil {
		return earlierBooking{}, err
	}
	found, err := p.receipts(r, ReceiptsByBatch, string(in.Medicine), batch)
	if err != nil {
		return earlierBooking{}, err
	}
	var priced Receipt
	if err := priced.setCost(m, in.Cost); err != nil {
		return earlierBooking{}, err
	}
	var all, ofNote, equal, withoutNumber []Receipt
	for i := range found {
		was := found[i].Value
		if was.Packs+was.Pieces == 0 { // it only added codes
			continue
		}
		all = append(all, was)
		if cmp.Or(was.Document, unnumbered) == unnumbered {
			withoutNumber = append(withoutNumber, was)
		}
		if was.Document != document {
			continue
		}
		ofNote = append(ofNote, was)
		if was.Packs == in.Packs && was.Pieces == in.Pieces && was.sameCost(&priced) {
			equal = append(equal, was)
		}
	}
	known := len(all) > 0 || slices.ContainsFunc(s.Lots, func(l ShelfLot) bool { return l.Batch == batch })
	numbered := document != "" && document != unnumbered
	switch {
	case len(equal) >= max(listed.equal, 1):
		return earlierBooking{sameRow, equal}, nil
	case len(ofNote) >= max(listed.batch, 1):
		return earlierBooking{sameNote, ofNote}, nil
	case document == "" && known, document == unnumbered && len(ofNote) < len(all):
		return earlierBooking{lacksNumber, all}, nil
	case numbered && len(withoutNumber) > 0:
		return earlierBooking{lackedNumber, withoutNumber}, nil
	}
	return earlierBooking{}, nil
}

// askIfBooked has the form confirm a delivery that may be booked already. Packs that are all scanned, now and before,
// need no question: a code is booked only once.
func (p Pharmacy) askIfBooked(r protocol.Reader, in *StockDelivery, now *Receipt) error {
	m, _, err := chart.FindMedicine(r, now.Medicine)
	if err != nil {
		return err
	}
	before, err := p.bookedBefore(r, in, &m, listing{})
	if err != nil {
		return err
	}
	if before.likeness == newDelivery {
		return nil
	}
	if len(before.receipts) == 0 {
		return protocol.Refuse(care.NeedsConfirmation, "这个批号已有库存。确实是另一份货的，请勾选").OnField("batch")
	}
	if !hasUnscanned(*now) && !slices.ContainsFunc(before.receipts, hasUnscanned) {
		return nil
	}
	was := &before.receipts[0]
	if before.likeness == lacksNumber || cmp.Or(was.Document, unnumbered) == unnumbered {
		const words = "这个批号 %s 入过库，数量 %d。确实是另一份货的，请勾选"
		return protocol.Refuse(care.NeedsConfirmation, words, rx.DayOf(was.At), was.Packs).OnField("batch")
	}
	const words = "这个批号 %s 已按单号 %s 入库，数量 %d。入错的请先冲销；确实是另一份货的，请勾选"
	return protocol.Refuse(care.NeedsConfirmation, words, rx.DayOf(was.At), was.Document, was.Packs).OnField("batch")
}

func hasUnscanned(r Receipt) bool { return len(r.Codes) < r.Packs || r.Pieces > 0 }

func (r *Receipt) sameCost(other *Receipt) bool {
	if r.Cost == nil || other.Cost == nil {
		return r.Cost == other.Cost
	}
	return *r.Cost == *other.Cost && r.CostPerKg == other.CostPerKg
}
