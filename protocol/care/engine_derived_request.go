package care

import (
	"errors"
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// derivingRequest is a request's reader, taken apart for one use of a Derived value.
type derivingRequest struct {
	reader protocol.Reader
	today  time.Time
	engine *Engine
	memo   *derivedMemo

	guard       *guard // nil: the access rule does not apply to these reads
	cleared     *cleared
	named       []ID
	hiding      hiding
	established *established
	recorder    *recorder

	store  protocol.Reader // the store's reader, or a rehearsal on it
	source stamp.Source
	stamps stamp.Snapshot
}

// derivingRequestOf accepts only the engine's own readers, unmasked, on a store with stamps. Any other wrapper may change
// what is read.
func derivingRequestOf(reader protocol.Reader) (*derivingRequest, bool) {
	q := &derivingRequest{reader: reader}
	linked, scansCreated := false, false
	for r := reader; q.established == nil; {
		switch outer := r.(type) {
		case *Deed:
			r = outer.Tx
		case guarded:
			if !outer.whole {
				return nil, false
			}
			q.guard, r = outer.guard, outer.Reader
		case cleared:
			if !outer.unseen {
				return nil, false
			}
			q.cleared, r = &outer, outer.Reader
		case guardedTx:
			r = outer.deedPeople
		case deedPeople:
			r = outer.people
		case connectorReader:
			r = outer.people
		case *people:
			linked, r = true, outer.Reader
		case filteredTx:
			r = outer.filter
		case *retractionFilter:
			q.addFilter(outer)
			r = outer.Reader
		case *establishedTx:
			q.established, scansCreated = outer.established, outer.scansCreated
		case *established:
			q.established = outer
		default:
			return nil, false
		}
	}
	q.engine, q.memo = q.established.engine, &q.established.derived
	if !linked || q.engine == nil || q.memo.off || len(q.established.assumed) > 0 {
		return nil, false
	}
	q.today = Today(reader)
	return q, q.findStore(q.established.Reader, scansCreated)
}

func (q *derivingRequest) addFilter(f *retractionFilter) {
	q.named = append(q.named, f.named...)
	if f.kinds != nil {
		q.hiding = hiding{any: true, byName: q.hiding.byName || f.clinical, workflow: q.hiding.workflow || f.view && !f.money}
	}
}

func (q *derivingRequest) findStore(r protocol.Reader, scansCreated bool) (ok bool) {
	if q.recorder, _ = r.(*recorder); q.recorder != nil {
		r = q.recorder.Reader
	}
	q.store = r
	var rehearsed []stamp.Write
	if s, rehearses := r.(*stage); rehearses {
		r, rehearsed = s.Reader, s.stamps
	}
	if unindexed := scansCreated && len(rehearsed) > 0; unindexed {
		return false
	}
	if q.source, ok = r.(stamp.Source); !ok {
		return false
	}
	q.stamps, ok = q.source.Stamps()
	q.stamps.Pending = append(slices.Clip(q.stamps.Pending), rehearsed...)
	return ok
}

// admits makes the checks that reading a value's inputs would have met, with their effects on the audit.
func (q *derivingRequest) admits(in *derivedInputs) bool {
	for e := range in.envelopes {
		if q.check(e) != nil {
			return false
		}
	}
	// A record that the input names has checks of its own, and may be hidden for being named.
	for ref, found := range in.named {
		if !slices.Contains(q.named, ref.ID) {
			continue
		}
		_, err := q.reader.Get(ref)
		if same := found && err == nil || !found && errors.Is(err, protocol.ErrNotFound); !same {
			return false
		}
	}
	return !q.stampsForm(in)
}

func (q *derivingRequest) check(e envelope) error {
	ref := protocol.Ref{Kind: e.kind}
	if q.guard != nil {
		if err := q.guard.check(viewing, ref, e.subject); err != nil {
			return err
		}
		if e.scanned {
			q.guard.noteChartRead(e.kind, e.subject)
		}
	}
	if q.cleared == nil || e.scanned {
		return nil
	}
	return q.cleared.may(&protocol.Head{Write: protocol.Write{Ref: ref, Subject: e.subject, Class: e.class}})
}

// stampsForm reports whether the page's EditBasis wants the heads of an input.
func (q *derivingRequest) stampsForm(in *derivedInputs) bool {
	if q.recorder == nil || q.recorder.reads.Basis == nil {
		return false
	}
	kind := q.recorder.reads.Basis.Kind
	for ref := range in.refs {
		if ref.Kind == kind {
			return true
		}
	}
	for scan := range in.scans {
		if scan.query.Kind == kind {
			return true
		}
	}
	return false
}

// recordReads replays a value's reads to a live page's recorder, without the store.
func (q *derivingRequest) recordReads(in *derivedInputs) {
	if q.recorder == nil {
		return
	}
	if q.memo.recorded == nil {
		q.memo.recorded = map[*trackedScan]bool{}
	}
	replay, recorder := &replayedReads{}, *q.recorder
	recorder.Reader = replay
	for ref := range in.refs {
		_, _ = recorder.Heads(ref) // a replay cannot fail
	}
	for scan := range in.scans {
		if q.memo.recorded[scan] {
			continue
		}
		q.memo.recorded[scan], replay.found = true, scan.found
		for range recorder.Scan(scan.query) {
		}
	}
}

type replayedReads struct {
	protocol.Reader // nil
	found           []foundRecord
}

func (*replayedReads) Heads(protocol.Ref) ([]protocol.Rev, error) { return nil, nil }

func (r *replayedReads) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		heads := make([]protocol.Head, 1)
		for _, f := range r.found {
			heads[0].Subject = f.subject
			if !yield(protocol.Record{Ref: protocol.Ref{Kind: q.Kind, ID: f.id}, Heads: heads}, nil) {
				return
			}
		}
	}
}
