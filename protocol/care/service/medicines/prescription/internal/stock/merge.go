package stock

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/internal/merge"
)

// A balance has one writer, but it forks when that site goes on from an older disk image or a backup. The movements of
// both branches took place, so it is merged batch by batch. Quantities are never added: staff who missed the lost
// movements may have entered them again, or counted the shelf. If several branches changed a batch, the latest
// quantity stands and the batch is marked for a count.

// readStock is empty if the site has booked nothing. It does not wait for the county's merge.
func readStock(r protocol.Reader, ref protocol.Ref) (Stock, error) {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return Stock{}, nil
	}
	if err != nil {
		return Stock{}, fmt.Errorf("read a stock balance: %w", err)
	}
	return stockOf(r, &rec)
}

// mergeStock gives the conflict service the merged balance.
func mergeStock(r protocol.Reader, rec *protocol.Record) (protocol.Value, error) {
	s, err := stockOf(r, rec)
	if err != nil {
		return nil, err
	}
	return protocol.Encode(&s)
}

func stockOf(r protocol.Reader, rec *protocol.Record) (s Stock, err error) {
	if !rec.Conflicted() {
		err = rec.Head().Decode(&s)
		return s, err
	}
	history, err := r.History(rec.Ref)
	if err != nil {
		return s, fmt.Errorf("read a forked stock balance: %w", err)
	}
	heads, err := merge.Graph(history, rec.Heads, func(v protocol.Value) (s Stock, err error) {
		err = protocol.Decode(v, &s)
		return s, err
	})
	if err != nil {
		return s, fmt.Errorf("read a forked stock balance: %w", err)
	}
	return mergeBalances(heads), nil
}

type balanceRevision = merge.Revision[Stock]

func mergeBalances(heads []*balanceRevision) Stock {
	out := heads[0].Value
	out.Lots, out.Loose, out.Notes = nil, nil, nil
	var batches []medicationdispense.Lot
	for _, head := range heads {
		b := &head.Value
		out.At, out.Earlier = rx.LaterOf(out.At, b.At), rx.LaterOf(out.Earlier, b.lastUnposted())
		out.Place = cmp.Or(out.Place, b.Place)
		out.PerPack, out.PackUnit = cmp.Or(out.PerPack, b.PerPack), cmp.Or(out.PackUnit, b.PackUnit)
		for _, l := range b.held() {
			batches = append(batches, medicationdispense.Lot{Batch: l.Batch, Expires: l.Expires})
		}
		for _, n := range b.Notes {
			batches = append(batches, medicationdispense.Lot{Batch: n.Batch, Expires: n.Expires})
		}
	}
	out.Posted = out.At // or the merge would read as an unposted movement
	for i, l := range batches {
		if !slices.Contains(batches[:i], l) {
			mergeBatch(&out, heads, l.Batch, l.Expires)
		}
	}
	return out
}

// batchBalance is what a balance says of one batch, but for its stop and pack size.
type batchBalance struct {
	packs, pieces   int
	writtenOff      string
	forked, counted int64
}

func (s *Stock) batchBalance(batch, expires string) batchBalance {
	n := s.noteOn(batch, expires)
	b := batchBalance{writtenOff: n.WrittenOff, forked: n.Forked, counted: n.Counted}
	for _, l := range s.held() {
		if l.Batch == batch && l.Expires == expires {
			b.packs, b.pieces = l.Packs, l.Pieces
		}
	}
	return b
}

func mergeBatch(out *Stock, heads []*balanceRevision, batch, expires string) {
	b, setters := mergeField(heads, func(setters []*Stock) batchBalance {
		b := setters[0].batchBalance(batch, expires)
		if len(setters) > 1 {
			b.forked = max(setters[0].At.UnixMilli(), b.counted+1)
		}
		return b
	})
	n := BatchNote{Batch: batch, Expires: expires, WrittenOff: b.writtenOff, Forked: b.forked, Counted: b.counted}
	stop, _ := mergeField(heads, func(setters []*Stock) BatchNote {
		for _, s := range setters {
			if o := s.noteOn(batch, expires); o.Stopped != "" {
				return BatchNote{Stopped: o.Stopped, Since: o.Since, Origin: o.Origin}
			}
		}
		return BatchNote{}
	})
	n.Stopped, n.Since, n.Origin = stop.Stopped, stop.Since, stop.Origin
	if len(setters) > 0 {
		if size := cmp.Or(setters[0].noteOn(batch, expires).PerPack, setters[0].PerPack); size != out.PerPack {
			n.PerPack = size
		}
		if unit := setters[0].packUnit(batch, expires); unit != out.PackUnit {
			n.PackUnit = unit
		}
	}
	out.Lots = addLots(out.At, out.Lots, medicationdispense.Lot{Batch: batch, Expires: expires, Packs: b.packs})
	out.Loose = addLoose(out.At, out.Loose, Loose{batch, expires, b.pieces})
	if n != (BatchNote{Batch: batch, Expires: expires}) {
		out.Notes = append(out.Notes, n)
	}
}

// mergeField finds the balances that last changed one field, latest first, and gives the value that read makes of them.
func mergeField[T comparable](heads []*balanceRevision, read func([]*Stock) T) (value T, setters []*Stock) {
	part := merge.Part[Stock, T]{
		Read:         func(revs ...*balanceRevision) T { return read(latestFirst(revs)) },
		UniqueValues: true, // a balance includes its time
		StartsEmpty:  true,
	}
	if setters = latestFirst(part.Setters(heads)); len(setters) > 0 {
		value = read(setters)
	}
	return value, setters
}

func latestFirst(revs []*balanceRevision) (out []*Stock) {
	for _, r := range revs {
		out = append(out, &r.Value)
	}
	sorting.SortStableFunc(out, func(a, b *Stock) int { return b.At.Compare(a.At) })
	return out
}

// uncountedFork is the batch's latest BatchNote.Forked that no count has answered, or 0. A station's count also answers
// a fork of the county's balance.
func (s *shelf) uncountedFork(batch, expires string) int64 {
	var forked, counted int64
	for _, book := range s.books {
		n := book.noteOn(batch, expires)
		forked, counted = max(forked, n.Forked), max(counted, n.Counted)
	}
	if forked <= counted {
		return 0
	}
	return forked
}
