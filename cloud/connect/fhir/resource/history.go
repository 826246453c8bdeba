package resource

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/record"
)

// statusKinds decide a resource's status or quantity without being among its Version.Revs.
var statusKinds = []protocol.Kind{
	chart.KindSkinTest, chart.KindMedicationStatement, prescription.KindOffline, medicationdispense.KindHandout,
	billing.KindSale, record.KindProblemStatus, attestation.KindSignature, care.KindRetraction, care.KindSame,
}

// HasHistory reports whether a type's superseded versions can be rendered as they were. Those that show the patient
// summary cannot, and are not served.
func HasHistory(typ string) bool {
	return !slices.ContainsFunc(Sources, func(s Source) bool { return s.Type == typ && s.Kind == "" })
}

// statusReader is now for a current version. For a superseded one it hides what came with its successor or later.
// Protection and consent must not be read through it.
func (v *view) statusReader(now protocol.Reader) protocol.Reader {
	if v.Superseded == 0 {
		return now
	}
	return v.Before(v.Superseded)
}

// Earlier reads the records of statusKinds without the revisions from a cursor on, and all others as they are.
type Earlier struct {
	protocol.Reader
	Cursor protocol.Cursor // of the first Change that it hides
}

// had needs the store's own snapshot, which knows where each Change stands in the ledger.
func (e Earlier) had(rev protocol.Rev) (bool, error) {
	feed, ok := e.Reader.(interface {
		CursorOf(protocol.Position) (protocol.Cursor, error)
	})
	if !ok {
		return false, fmt.Errorf("a %T cannot place a revision in the ledger", e.Reader)
	}
	at, err := feed.CursorOf(rev.Position)
	return at < e.Cursor, err
}

// History implements protocol.Reader.
func (e Earlier) History(ref protocol.Ref) ([]protocol.Head, error) {
	all, err := e.Reader.History(ref)
	if err != nil || !slices.Contains(statusKinds, ref.Kind) {
		return all, err
	}
	var kept []protocol.Head
	for _, h := range all {
		had, err := e.had(h.Rev)
		if err != nil {
			return nil, err
		}
		if had {
			kept = append(kept, h)
		}
	}
	if kept == nil {
		return nil, protocol.ErrNotFound
	}
	return kept, nil
}

// Get implements protocol.Reader.
func (e Earlier) Get(ref protocol.Ref) (protocol.Record, error) {
	if !slices.Contains(statusKinds, ref.Kind) {
		return e.Reader.Get(ref)
	}
	history, err := e.History(ref)
	rec := protocol.Record{Ref: ref}
	for _, h := range history {
		if !slices.ContainsFunc(history, func(child protocol.Head) bool { return slices.Contains(child.Parents, h.Rev) }) {
			rec.Heads = append(rec.Heads, h)
		}
	}
	slices.SortFunc(rec.Heads, func(a, b protocol.Head) int { return cmp.Compare(b.HLC, a.HLC) })
	return rec, err
}

// Heads implements protocol.Reader.
func (e Earlier) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	if !slices.Contains(statusKinds, ref.Kind) {
		return e.Reader.Heads(ref)
	}
	rec, err := e.Get(ref)
	return rec.Revs(), err
}

// Scan implements protocol.Reader. It finds records by today's index, so it suits fields that never change.
func (e Earlier) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if !slices.Contains(statusKinds, q.Kind) {
		return e.Reader.Scan(q)
	}
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range e.Reader.Scan(q) {
			if err != nil {
				yield(rec, err)
				return
			}
			then, err := e.Get(rec.Ref)
			if errors.Is(err, protocol.ErrNotFound) {
				continue
			}
			rec.Heads = then.Heads
			if !yield(rec, err) || err != nil {
				return
			}
		}
	}
}
