package medicationlist

import (
	"errors"
	"iter"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// asOf reads patients' records as they stood before a time, to tell a new finding from an old one. The catalogue, the
// rules and the date stay today's.
type asOf struct {
	protocol.Reader
	before protocol.HLC
	known  protocol.Head // its site's writes up to it count too, since that site's clock may be ahead; may be zero
}

func (a asOf) rewind(rec protocol.Record) (protocol.Record, error) {
	later := func(h protocol.Head) bool {
		known := h.Site == a.known.Site && h.HLC <= a.known.HLC
		return h.Subject != "" && h.HLC >= a.before && !known
	}
	if !slices.ContainsFunc(rec.Heads, later) || care.IsIdentityRecord(rec.Ref.Kind) {
		return rec, nil
	}
	history, err := a.History(rec.Ref)
	if err != nil {
		return rec, err
	}
	for _, h := range slices.Backward(history) {
		if !later(h) {
			rec.Heads = []protocol.Head{h}
			return rec, nil
		}
	}
	return protocol.Record{}, protocol.ErrNotFound
}

// Get implements protocol.Reader.
func (a asOf) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := a.Reader.Get(ref)
	if err != nil {
		return rec, err
	}
	return a.rewind(rec)
}

// Scan implements protocol.Reader.
func (a asOf) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range a.Reader.Scan(q) {
			if err == nil {
				rec, err = a.rewind(rec)
			}
			if !errors.Is(err, protocol.ErrNotFound) && !yield(rec, err) {
				return
			}
		}
	}
}
