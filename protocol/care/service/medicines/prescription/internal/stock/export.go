package stock

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// LedgerLine is one batch's part of a movement.
type LedgerLine struct {
	MovementLine
	ID       care.ID // empty for a movement that an early release did not post
	Movement Movement
	Receipt  Receipt // empty unless the movement received this batch
}

// Medicines lists those that were ever booked in at the place.
func (p Pharmacy) Medicines(r protocol.Reader) (all []care.ID, _ error) {
	for f, err := range care.Each(r, StockKind, StockByPlace.For(p.ID)) {
		if err != nil {
			return nil, err
		}
		all = append(all, f.Value.Medicine)
	}
	sorting.Sort(all)
	return slices.Compact(all), nil
}

// WalkLedger visits every line of a medicine's ledger, and stops at the first error.
func (p Pharmacy) WalkLedger(r protocol.Reader, medicine care.ID, visit func(*LedgerLine) error) error {
	s, err := p.Shelf(r, medicine)
	if err != nil {
		return err
	}
	for _, writer := range p.writers() {
		if book := s.books[writer]; book.lastUnposted().IsZero() {
			continue
		}
		unposted, err := s.unposted(r, StockRef(p.ID, medicine, writer))
		if err != nil {
			return err
		}
		for _, f := range slices.Backward(unposted) {
			if err := f.Value.visitLines("", medicine, Receipt{}, visit); err != nil {
				return err
			}
		}
	}
	q := MovementsByMedicine.Where(string(p.ID), string(medicine))
	for f, err := range care.Each(r, MovementKind, q) {
		if err != nil {
			return err
		}
		receipt, err := care.ReadOrNone(r, ReceiptKind, f.Ref.ID)
		if err != nil {
			return fmt.Errorf("read a movement's receipt: %w", err)
		}
		if err := f.Value.visitLines(f.Ref.ID, medicine, receipt, visit); err != nil {
			return err
		}
	}
	return nil
}

func (m *Movement) visitLines(id, medicine care.ID, receipt Receipt, visit func(*LedgerLine) error) error {
	for _, l := range m.Lines {
		if l.Medicine != medicine {
			continue
		}
		line := LedgerLine{MovementLine: l, ID: id, Movement: *m}
		if receipt.Medicine == medicine && receipt.Batch == l.Batch {
			line.Receipt = receipt
		}
		if err := visit(&line); err != nil {
			return err
		}
	}
	return nil
}
