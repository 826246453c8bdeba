package care

import (
	"fmt"
	"iter"

	"xiangyi/protocol"
)

// FactReview keeps a withdrawal from dropping a fact that safety checks use. It runs for every withdrawal, of any kind,
// and compares what is derived with and without the record and its dependants: see Filtered.
type FactReview struct {
	// Questions lists what a clinician is asked about the difference.
	Questions func(l *Look, w *Retracting) ([]Question, error)
	// Save stores the answers, before anything is marked. It writes nothing if it has nothing to keep or refile.
	Save func(d *Deed, roster []Service, w *Retracting) error
}

func (FactReview) IsContribution() {}

// Filtered returns a reader that lacks the records which keep rejects. Its scans can fall short of their Limit.
func Filtered(r protocol.Reader, keep func(*protocol.Record) bool) protocol.Reader {
	s := bareScope(r)
	s.keep = keep
	return s.with(filtered)
}

func (s RequestScope) getFiltered(ref protocol.Ref) (protocol.Record, error) {
	rec, err := s.getTracked(ref)
	if err != nil {
		return rec, err
	}
	if s.has(filtered) && !s.keep(&rec) {
		return protocol.Record{}, fmt.Errorf("%s is left out: %w", ref.Kind, protocol.ErrNotFound)
	}
	return rec, nil
}

func (s RequestScope) scanFiltered(q protocol.Query) iter.Seq2[protocol.Record, error] {
	rows := s.scanTracked(q)
	if !s.has(filtered) {
		return rows
	}
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range rows {
			if err != nil {
				yield(rec, err)
				return
			}
			if s.keep(&rec) && !yield(rec, nil) {
				return
			}
		}
	}
}
