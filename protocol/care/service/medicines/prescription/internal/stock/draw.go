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
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Picking is a hand-out that is being put together from the shelves.
type Picking struct {
	medicationdispense.Handout
	Sold    []billing.BillLine // one for each line of the prescription, also if nothing is given
	Shelves map[care.ID]*shelf
}

// Draw takes each line from the scanned packs, then from the batches that the dispenser named or that expire first.
func (h *Picking) Draw(r protocol.Reader, lines []chart.PrescriptionLine, codes string) error {
	place := Pharmacy{ID: h.Place, Site: h.Site}
	scanned, err := place.scanned(r, codes)
	if err != nil {
		return err
	}
	h.Shelves = map[care.ID]*shelf{}
	for i := range h.Lines {
		given, sold := &h.Lines[i], &h.Sold[i]
		if given.Packs == 0 {
			continue
		}
		s := h.Shelves[given.Medicine]
		if s == nil {
			if s, err = place.Shelf(r, given.Medicine); err != nil {
				return err
			}
			h.Shelves[given.Medicine] = s
		}
		if sold.Pieces > 0 && !s.medicine.Splittable() {
			return wholePackOnly(lines[i].Name)
		}
		if !s.Tracked {
			if batches := batchesOf(given); slices.ContainsFunc(batches, s.Stopped) {
				return BatchStopped(lines[i].Name, batches[slices.IndexFunc(batches, s.Stopped)])
			}
			if given.Batch != "" {
				sold.Lots = []billing.SoldLot{{Batch: given.Batch, Packs: sold.Quantity, Pieces: sold.Pieces}}
			}
			continue
		}
		if scanned, err = s.drawLine(r.Now(), &lines[i], given.Batch, sold, scanned); err != nil {
			return err
		}
		var batches []string
		for _, l := range sold.Lots {
			batches = append(batches, l.Batch)
			h.Drawn = append(h.Drawn, medicationdispense.Draw{Medicine: given.Medicine, Lot: medicationdispense.Lot{Batch: l.Batch, Expires: l.Expires, Packs: l.Packs}})
		}
		given.Batch = strings.Join(batches, BatchSeparator)
	}
	if len(scanned) > 0 {
		return scanned[0].unwanted(lines)
	}
	return nil
}

// batchesOf splits a line's batches, which are free text at a place without stock control.
func batchesOf(line *medicationdispense.Given) (out []string) {
	for batch := range strings.SplitSeq(line.Batch, BatchSeparator) {
		out = append(out, BatchNumber(batch))
	}
	return out
}

func wholePackOnly(name string) error {
	return protocol.Refuse("pack-whole", "%s：这种包装不能拆零", name).OnField("pieces")
}

// drawLine fills one line, and returns the scanned packs that it did not use.
func (s *shelf) drawLine(now time.Time, l *chart.PrescriptionLine, named string, sold *billing.BillLine, scanned []pack) (rest []pack, err error) {
	packs, pieces, perPack := sold.Quantity, sold.Pieces, s.PackSize(sold.PerPack)
	for _, p := range scanned {
		whole, loose := 0, min(pieces, p.Left)
		if !p.Opened && packs > 0 {
			whole, loose = 1, 0
		}
		if p.Medicine != l.Medicine || whole+loose == 0 {
			rest = append(rest, p)
			continue
		}
		if p.Printed.Expires != "" && !Outlasts((medicationdispense.Lot{Expires: p.Printed.Expires}), now, l.Days) {
			return nil, expiresTooSoon(l.Name).OnField("codes")
		}
		batch := cmp.Or(p.Batch, p.Printed.Batch, named)
		if batch == "" && s.holdsUnfit(now, l, perPack) {
			const words = "%s：追溯码看不出批号，而库存里有不能发的批号。请照药盒写批号"
			return nil, protocol.Refuse("batch-missing", words, l.Name).OnField("batch")
		}
		from, err := s.usable(now, l, perPack, batch)
		if err != nil {
			return nil, err
		}
		var drawn billing.BillLine
		if !s.take(&drawn, from, whole, loose) {
			return nil, s.short(now, l, named)
		}
		for _, lot := range drawn.Lots {
			sold.Lots = AddSold(sold.Lots, lot)
		}
		sold.Codes = append(sold.Codes, billing.TraceCode{Code: p.Code, Pieces: loose, Batch: drawn.Lots[0].Batch})
		packs, pieces = packs-whole, pieces-loose
	}
	if packs+pieces == 0 {
		return rest, nil
	}
	from, err := s.usable(now, l, perPack, named)
	if err != nil {
		return nil, err
	}
	if !s.take(sold, from, packs, pieces) {
		return nil, s.short(now, l, named)
	}
	return rest, nil
}

func (s *shelf) short(now time.Time, l *chart.PrescriptionLine, named string) error {
	shortDated := func(lot ShelfLot) bool {
		return !lot.Stopped && lot.Expires >= rx.DayOf(now) && !Outlasts((medicationdispense.Lot{Expires: lot.Expires}), now, l.Days)
	}
	switch {
	case named != "":
		return protocol.Refuse("stock-short", "%s：这一批不够。几个批号用 + 连起来，或者少发", l.Name).OnField("packs")
	case slices.ContainsFunc(s.Lots, shortDated):
		return protocol.Refuse("stock-short", "%s：除去用完前会过期的批号，库存不够。请先入库，或者少发", l.Name).OnField("packs")
	case slices.ContainsFunc(s.Lots, func(lot ShelfLot) bool { return lot.Stopped }):
		return protocol.Refuse("stock-short", "%s：除去停售的批号，库存不够。请先入库，或者少发", l.Name).OnField("packs")
	}
	return protocol.Refuse("stock-short", "%s：库存不够，请先入库，或者少发", l.Name).OnField("packs")
}

// BookDrawn posts what draw took.
func (h *Picking) BookDrawn(d *care.Deed) error {
	m := Movement{Type: MovedOut}
	for i, given := range h.Lines {
		s, sold := h.Shelves[given.Medicine], &h.Sold[i]
		if s == nil {
			continue
		}
		for _, change := range s.moved {
			m.Lines = append(m.Lines, s.line(change, 0))
		}
		s.moved = nil // a medicine can be on two lines
		m.trace.add(sold.Codes, s.PackSize(sold.PerPack), +1)
	}
	return Pharmacy{ID: h.Place, Site: h.Site}.post(d, d.NewID(), &m)
}

// Restock puts returned lines back on the shelf.
func (p Pharmacy) Restock(d *care.Deed, lines []billing.BillLine) error {
	m := Movement{Type: MovedBack}
	for _, l := range lines {
		if len(l.Lots) == 0 {
			continue
		}
		s, err := p.Shelf(d, care.ID(l.Code))
		if err != nil {
			return err
		}
		for _, lot := range l.Lots {
			// A batch without an expiry was typed for a medicine that has no stock.
			if lot.Expires == "" || lot.Packs+lot.Pieces <= 0 {
				continue
			}
			if lot.Expires, err = p.correctedExpiry(d, s, lot); err != nil {
				return err
			}
			m.Lines = append(m.Lines, s.line(lot, l.PerPack))
		}
		m.trace.add(l.Codes, s.PackSize(l.PerPack), -1)
	}
	return p.post(d, d.NewID(), &m)
}

// correctedExpiry follows a batch that was received again under another date after the sale. A later date counts only
// if the first was written off, which is how staff correct one.
func (p Pharmacy) correctedExpiry(r protocol.Reader, s *shelf, sold billing.SoldLot) (string, error) {
	if s.find(sold.Batch, sold.Expires) >= 0 {
		return sold.Expires, nil
	}
	current, err := p.expiryOf(r, s, sold.Batch)
	if err != nil {
		return "", err
	}
	current = cmp.Or(current, sold.Expires)
	if own := s.books[p.Site]; own.noteOn(sold.Batch, sold.Expires).WrittenOff != "" {
		return current, nil
	}
	return min(current, sold.Expires), nil
}
