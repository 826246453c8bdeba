package stock

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// The month's stock report (进销存) works each batch's opening balance back from the stored one, and so reads no movement
// from before the month.

// reportColumn is a pair of columns, for quantity and cost.
type reportColumn int

const (
	noColumn reportColumn = iota // the movement changes no quantity
	opening
	received
	transferredIn
	returned
	gained
	issued
	transferredOut
	lost
	adjusted
	closing
)

// ColumnsOfType gives the column of a movement that adds stock, and of one that takes some. A reversal and a returned
// transfer reduce the column of what they undo (红字冲销).
var ColumnsOfType = map[MovementType]struct{ in, out reportColumn }{
	MovedIn:           {received, received},
	MovedReversal:     {received, received},
	movedTransferIn:   {transferredIn, transferredIn},
	MovedBack:         {returned, returned},
	MovedOut:          {issued, issued},
	movedTransferOut:  {transferredOut, transferredOut},
	movedTransferBack: {transferredOut, transferredOut},
	MovedCount:        {gained, lost},
	MovedWriteOff:     {gained, lost},
	MovedCodes:        {noColumn, noColumn},
	MovedStop:         {noColumn, noColumn},
	MovedResume:       {noColumn, noColumn},
}

// ledgerEntry is a movement's change of one batch.
type ledgerEntry struct {
	movement care.ID
	kind     MovementType
	at       time.Time
	quantity int
}

// column is adjusted for a movement without a type, or with that of a later release.
func (e *ledgerEntry) column() reportColumn {
	columns := ColumnsOfType[e.kind]
	if e.quantity < 0 {
		return cmp.Or(columns.out, adjusted)
	}
	return cmp.Or(columns.in, adjusted)
}

// figures has one for each column. What left is negative, so that all but closing add up to closing.
type figures [closing + 1]figure

func (f *figures) add(more *figures) {
	for c := range f {
		f[c] = f[c].plus(more[c])
	}
}

func (f *figures) unpriced() bool {
	return slices.ContainsFunc(f[:], func(one figure) bool { return one.unpriced })
}

// ReportMonth is a calendar month in local time.
type ReportMonth struct{ from, to time.Time }

type batchKey struct{ batch, expires string }

func (l *MovementLine) batchKey() batchKey { return batchKey{l.Batch, l.Expires} }

// batchMonth is a batch's balance at the start of the month, and its movements in it.
type batchMonth struct {
	opening, perPack int
	entries          []ledgerEntry
}

// medicineMonth is a row of the report.
type medicineMonth struct {
	figures
	place   Pharmacy
	stock   *shelf
	forked  bool
	batches map[batchKey]*batchMonth
}

func (m *medicineMonth) batch(l *MovementLine) *batchMonth {
	if m.batches[l.batchKey()] == nil {
		m.batches[l.batchKey()] = &batchMonth{perPack: m.stock.PackSize(l.PerPack)}
	}
	return m.batches[l.batchKey()]
}

// movementsSince is all that a report of the month reads of the ledger.
func (p Pharmacy) movementsSince(from time.Time) protocol.Query {
	return MovementsByPlace.For(p.ID).Since(from)
}

// report has a row for each medicine that the place held or moved in the month, by name.
func (p Pharmacy) report(r protocol.Reader, month ReportMonth) (rows []medicineMonth, _ error) {
	ids, err := p.stocked(r)
	if err != nil {
		return nil, err
	}
	all := map[care.ID]*medicineMonth{}
	for _, id := range ids {
		if all[id], err = p.presentBalances(r, id, month); err != nil {
			return nil, err
		}
	}
	for f, err := range care.Each(r, MovementKind, p.movementsSince(month.from)) {
		if err != nil {
			return nil, err
		}
		for _, id := range f.Value.Medicines {
			if all[id] != nil { // a stop also reaches a medicine without stock control
				all[id].undo(&f, month)
			}
		}
	}
	for _, id := range ids {
		if err := all[id].sum(r, month); err != nil {
			return nil, err
		}
		if all[id].figures != (figures{}) {
			rows = append(rows, *all[id])
		}
	}
	sorting.SortStableFunc(rows, func(a, b medicineMonth) int {
		return cmp.Compare(a.stock.medicine.Generic, b.stock.medicine.Generic)
	})
	return rows, nil
}

// presentBalances starts from the stored balances, less their revisions since the month began that have no Movement.
func (p Pharmacy) presentBalances(r protocol.Reader, medicine care.ID, month ReportMonth) (*medicineMonth, error) {
	s, err := p.Shelf(r, medicine)
	if err != nil {
		return nil, err
	}
	m := &medicineMonth{place: p, stock: s, batches: map[batchKey]*batchMonth{}}
	m.forked = slices.ContainsFunc(s.Lots, func(l ShelfLot) bool { return l.Forked })
	for _, writer := range p.writers() {
		book := s.books[writer]
		for _, l := range s.heldLines(&book) {
			m.batch(&l).opening += l.Quantity
		}
		if book.lastUnposted().Before(month.from) {
			continue
		}
		unposted, err := s.unposted(r, StockRef(p.ID, medicine, writer))
		if err != nil {
			return nil, err
		}
		for _, f := range slices.Backward(unposted) {
			if !f.Value.At.Before(month.from) {
				m.undo(&f, month)
			}
		}
	}
	return m, nil
}

// undo takes a movement out of the opening balances, and keeps it if it is of the month.
func (m *medicineMonth) undo(f *care.Found[Movement], month ReportMonth) {
	moved := &f.Value
	for _, l := range moved.Lapsed {
		if l.Medicine == m.stock.id {
			m.batch(&l).opening += l.Quantity
		}
	}
	for _, l := range moved.Lines {
		if l.Medicine != m.stock.id || l.Quantity == 0 {
			continue
		}
		b := m.batch(&l)
		if l.Expires >= oldestExpiry(moved.At) { // otherwise no balance was stored
			b.opening -= l.Quantity
		}
		if moved.At.Before(month.to) {
			b.entries = append(b.entries, ledgerEntry{f.Ref.ID, moved.Type, moved.At, l.Quantity})
		}
	}
}

func (m *medicineMonth) sum(r protocol.Reader, month ReportMonth) error {
	for key, b := range m.batches {
		if key.expires < oldestExpiry(month.from) {
			b.opening = 0
		}
		if b.opening == 0 && b.entries == nil {
			continue
		}
		layers, err := m.place.costLayers(r, m.stock.id, key, b.perPack)
		if err != nil {
			return err
		}
		lapses := key.expires < oldestExpiry(month.to) && key.expires < oldestExpiry(r.Now())
		m.add(b.figures(layers, month, lapses))
	}
	return nil
}

// figures prices the batch's month. A batch that lapses, a year after its expiry, is lost.
func (b *batchMonth) figures(layers costLayers, month ReportMonth, lapses bool) *figures {
	var f figures
	f[opening], _ = layers.before(month.from).value(b.opening)
	sum, atEnd := f[opening], layers.before(month.to)
	book := func(c reportColumn, moved figure) { f[c], sum = f[c].plus(moved), sum.plus(moved) }
	sorting.SortStableFunc(b.entries, func(x, y ledgerEntry) int { return x.at.Compare(y.at) })
	for i := range b.entries {
		book(b.entries[i].column(), layers.price(&b.entries[i], sum.quantity))
	}
	if lapses {
		book(lost, atEnd.change(sum.quantity, 0))
	}
	f[closing], _ = atEnd.value(sum.quantity)
	// A receipt or reversal can change the cost of what was in stock, or of what has already left.
	f[adjusted].fen += f[closing].fen - sum.fen
	return &f
}
