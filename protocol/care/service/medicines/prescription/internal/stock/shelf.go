package stock

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// Loose is what is left of the opened packs of one batch.
type Loose struct {
	Batch   string `json:"batch"`
	Expires string `json:"expires"`
	Pieces  int    `json:"pieces"`
}

// addLoose is addLots for loose pieces.
func addLoose(now time.Time, all []Loose, more ...Loose) []Loose {
	var lots []medicationdispense.Lot
	for _, l := range slices.Concat(all, more) {
		lots = addLots(now, lots, medicationdispense.Lot{Batch: l.Batch, Expires: l.Expires, Packs: l.Pieces})
	}
	var out []Loose
	for _, l := range lots {
		out = append(out, Loose{l.Batch, l.Expires, l.Packs})
	}
	return out
}

// AddSold nets sealed packs and loose pieces by batch.
func AddSold(all []billing.SoldLot, more billing.SoldLot) []billing.SoldLot {
	i := slices.IndexFunc(all, func(l billing.SoldLot) bool { return l.Batch == more.Batch && l.Expires == more.Expires })
	if i < 0 {
		return append(all, more)
	}
	all[i].Packs, all[i].Pieces = all[i].Packs+more.Packs, all[i].Pieces+more.Pieces
	return all
}

// ShelfLot is the balance of one batch.
type ShelfLot struct {
	billing.SoldLot
	PerPack int
	Unit    string // of a pack
	Piece   string // the unit of Pieces
	Stopped bool
	Forked  bool // the quantity is uncertain until the batch is counted
}

// Quantity is what is left of the batch.
func (l ShelfLot) Quantity() int { return l.Packs*l.PerPack + l.Pieces }

// shelf is a working copy of one medicine's stock at a place.
type shelf struct {
	id       care.ID
	medicine chart.Medicine
	books    map[protocol.Site]Stock
	Tracked  bool
	Lots     []ShelfLot        // earliest expiry first
	moved    []billing.SoldLot // the changes that are still to be posted
}

// Shelf adds up the stored balances. It reads no movement, so its cost does not grow with sales.
func (p Pharmacy) Shelf(r protocol.Reader, medicine care.ID) (*shelf, error) {
	m, _, err := chart.FindMedicine(r, medicine)
	if err != nil {
		return nil, err
	}
	if p, err = p.current(r); err != nil {
		return nil, err
	}
	s := &shelf{id: medicine, medicine: m, books: map[protocol.Site]Stock{}}
	for _, writer := range p.writers() {
		book, err := readStock(r, StockRef(p.ID, medicine, writer))
		if err != nil {
			return nil, err
		}
		s.books[writer], s.Tracked = book, s.Tracked || book.Place != ""
		for _, l := range book.held() {
			s.add(l, cmp.Or(book.noteOn(l.Batch, l.Expires).PerPack, book.PerPack))
			if l.Packs > 0 { // this site received it
				s.Lots[s.find(l.Batch, l.Expires)].Unit = book.packUnit(l.Batch, l.Expires)
			}
		}
	}
	for _, writer := range p.writers() {
		for _, n := range s.books[writer].Notes {
			if s.uncountedFork(n.Batch, n.Expires) != 0 {
				s.add(billing.SoldLot{Batch: n.Batch, Expires: n.Expires}, cmp.Or(n.PerPack, s.books[writer].PerPack))
				s.Lots[s.find(n.Batch, n.Expires)].Forked = true
			}
		}
	}
	oldest := oldestExpiry(r.Now())
	s.Lots = slices.DeleteFunc(s.Lots, func(l ShelfLot) bool {
		usedUp := l.Packs == 0 && l.Pieces == 0 && !l.Forked
		return usedUp || l.Expires < oldest
	})
	for i := range s.Lots {
		l := &s.Lots[i]
		l.PerPack, l.Stopped = s.PackSize(l.PerPack), s.Stopped(l.Batch)
		stored := cmp.Or(l.Unit, m.PackUnit)
		if l.PerPack != s.PackSize(0) { // the entry's pack was changed after this receipt
			stored = ""
		}
		l.Unit, l.Piece = chart.PackUnitOf(stored, m.Herb(), l.PerPack, m.Piece), m.Piece
	}
	sorting.SortStableFunc(s.Lots, func(a, b ShelfLot) int { return cmp.Compare(a.Expires, b.Expires) })
	return s, nil
}

func (s *shelf) add(more billing.SoldLot, perPack int) {
	i := s.find(more.Batch, more.Expires)
	if i < 0 {
		s.Lots = append(s.Lots, ShelfLot{SoldLot: more, PerPack: perPack})
		return
	}
	l := &s.Lots[i]
	l.Packs, l.Pieces, l.PerPack = l.Packs+more.Packs, l.Pieces+more.Pieces, cmp.Or(l.PerPack, perPack)
}

// PackSize is a recorded pack size, or the catalogue's if none was recorded.
func (s *shelf) PackSize(recorded int) int { return cmp.Or(recorded, s.medicine.Pack, 1) }

func (s *shelf) find(batch, expires string) int {
	return slices.IndexFunc(s.Lots, func(l ShelfLot) bool { return l.Batch == batch && l.Expires == expires })
}

// Lot is empty if the batch is not on the shelf.
func (s *shelf) Lot(batch, expires string) ShelfLot {
	if i := s.find(batch, expires); i >= 0 {
		return s.Lots[i]
	}
	return ShelfLot{}
}

func (s *shelf) quantity(batch, expires string) int { return s.Lot(batch, expires).Quantity() }

// expiryOf is a batch's date on the shelf, or of its latest receipt if none is left. It is empty for an unknown batch.
func (p Pharmacy) expiryOf(r protocol.Reader, s *shelf, batch string) (string, error) {
	if i := slices.IndexFunc(s.Lots, func(l ShelfLot) bool { return l.Batch == batch }); i >= 0 {
		return s.Lots[i].Expires, nil
	}
	receipt, err := p.ReceiptOf(r, ReceiptsByBatch, string(s.id), batch)
	return receipt.Expires, err
}

// stopBy is a site's stop of a batch, whatever expiry it was booked with. It is empty if there is none.
func (s *shelf) stopBy(site protocol.Site, batch string) BatchNote {
	for _, n := range s.books[site].Notes {
		if n.Batch == batch && n.Stopped != "" {
			return n
		}
	}
	return BatchNote{}
}

// Stopped reports whether a batch may not be sold.
func (s *shelf) Stopped(batch string) bool {
	for site := range s.books {
		if s.stopBy(site, batch).Stopped != "" {
			return true
		}
	}
	return false
}

// StoppedBatches names the stopped batches of which something is left.
func (s *shelf) StoppedBatches() (out []string) {
	for _, l := range s.Lots {
		if l.Stopped && l.Quantity() > 0 && !slices.Contains(out, l.Batch) {
			out = append(out, l.Batch)
		}
	}
	return out
}

// unfit says why a lot cannot fill a line that was written for packs of a size.
func (l *ShelfLot) unfit(now time.Time, line *chart.PrescriptionLine, perPack int) error {
	switch {
	case l.Stopped:
		return BatchStopped(line.Name, l.Batch)
	case !Outlasts((medicationdispense.Lot{Expires: l.Expires}), now, line.Days):
		return expiresTooSoon(line.Name).OnField("batch")
	case l.PerPack != perPack:
		return protocol.Refuse("pack-size", "%s：这一批的包装数量和处方不同", line.Name).OnField("batch")
	}
	return nil
}

// Lacks reports whether the batches that can fill a line hold too little for it, after some pieces are set aside.
func (s *shelf) Lacks(now time.Time, l *chart.PrescriptionLine, reserved int) bool {
	perPack, stock := s.PackSize(0), 0
	for i := range s.Lots {
		if s.Lots[i].unfit(now, l, perPack) == nil {
			stock += max(s.Lots[i].Quantity(), 0)
		}
	}
	return s.Tracked && stock < cmp.Or(l.Pieces, l.Packs*perPack)+reserved
}

// holdsUnfit reports whether a pack of unknown batch may be one that cannot fill the line.
func (s *shelf) holdsUnfit(now time.Time, line *chart.PrescriptionLine, perPack int) bool {
	return slices.ContainsFunc(s.Lots, func(l ShelfLot) bool { return l.Quantity() > 0 && l.unfit(now, line, perPack) != nil })
}

func expiresTooSoon(name string) *protocol.Refusal {
	return protocol.Refuse("batch-expired", "%s：这一批已过期，或在用完前过期", name)
}

// usable lists the indexes of the named batches, or of all that can fill the line.
func (s *shelf) usable(now time.Time, l *chart.PrescriptionLine, perPack int, named string) (out []int, err error) {
	if named == "" {
		for i := range s.Lots {
			if s.Lots[i].unfit(now, l, perPack) == nil {
				out = append(out, i)
			}
		}
		return out, nil
	}
	for batch := range strings.SplitSeq(BatchNumber(named), BatchSeparator) {
		before := len(out)
		for i := range s.Lots { // two sites may have booked one batch with different dates
			if s.Lots[i].Batch != strings.TrimSpace(batch) || slices.Contains(out, i) {
				continue
			}
			if err := s.Lots[i].unfit(now, l, perPack); err != nil {
				return nil, err
			}
			out = append(out, i)
		}
		if len(out) == before {
			return nil, batchUnknown(l.Name)
		}
	}
	return out, nil
}

func (s *shelf) move(i, packs, pieces int) {
	l := &s.Lots[i]
	l.Packs, l.Pieces = l.Packs+packs, l.Pieces+pieces
	s.moved = AddSold(s.moved, billing.SoldLot{Batch: l.Batch, Expires: l.Expires, Packs: packs, Pieces: pieces})
}

// take moves packs and pieces from the given lots onto a line, and reports whether there were enough.
func (s *shelf) take(line *billing.BillLine, from []int, packs, pieces int) bool {
	if len(from) == 0 {
		return false
	}
	var after []*billing.SoldLot
	for _, i := range from {
		lot := s.Lots[i].SoldLot
		after = append(after, &lot)
	}
	taken, enough := quote.Pick(after, s.Lots[from[0]].PerPack, packs, pieces)
	for n, i := range from {
		if before := s.Lots[i].SoldLot; before != *after[n] {
			s.move(i, after[n].Packs-before.Packs, after[n].Pieces-before.Pieces)
		}
	}
	for _, lot := range taken {
		line.Lots = AddSold(line.Lots, lot)
	}
	return enough
}
