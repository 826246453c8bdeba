package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// derivingRequest is one use of a Derived value by a request.
type derivingRequest struct {
	scope  RequestScope
	today  time.Time
	hiding hiding
	named  []ID // by the input
	source stamp.Source
	stamps stamp.Snapshot
}

// deriving accepts only the engine's own scopes, unmasked, on a store with stamps. Any other may change what is read.
func (s RequestScope) deriving() (q *derivingRequest, ok bool) {
	if s.engine == nil || !s.has(ruleLinks) || s.has(peeking) || s.narrowed() || s.computing != nil || s.derived.off {
		return nil, false
	}
	if withholds := s.has(ofView) || s.masks() || s.guardsView() && !s.has(unmasked); withholds {
		return nil, false
	}
	var rehearsed []stamp.Write
	if s.rehearsal != nil {
		rehearsed = s.rehearsal.stamps
	}
	if unindexed := s.scansCreated() && len(rehearsed) > 0; unindexed {
		return nil, false
	}
	q = &derivingRequest{scope: s, today: Today(s)}
	if s.has(ruleRetractions) {
		q.hiding, q.named = s.retractions.hiding, s.retractions.named
	}
	if q.source, ok = s.store.(stamp.Source); !ok {
		return nil, false
	}
	q.stamps, ok = q.source.Stamps()
	q.stamps.Pending = append(slices.Clip(q.stamps.Pending), rehearsed...)
	return q, ok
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
		_, err := q.scope.Get(ref)
		if same := found && err == nil || !found && errors.Is(err, protocol.ErrNotFound); !same {
			return false
		}
	}
	return !q.stampsForm(in)
}

func (q *derivingRequest) check(e envelope) error {
	s, ref := q.scope, protocol.Ref{Kind: e.kind}
	if s.guardsView() {
		if err := s.guard.check(viewing, ref, e.subject); err != nil {
			return err
		}
		if e.scanned {
			s.guard.noteChartRead(e.kind, e.subject)
		}
	}
	if !s.has(ruleClearance) || e.scanned {
		return nil
	}
	return s.clearance.may(&protocol.Head{Write: protocol.Write{Ref: ref, Subject: e.subject, Class: e.class}})
}

// stampsForm reports whether the page's EditBasis wants the heads of an input.
func (q *derivingRequest) stampsForm(in *derivedInputs) bool {
	live := q.scope.live
	if live == nil || live.reads.Basis == nil {
		return false
	}
	kind := live.reads.Basis.Kind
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

// recordReads tells a live page of a value's reads, as if it had made them.
func (q *derivingRequest) recordReads(in *derivedInputs) {
	live, memo := q.scope.live, q.scope.derived
	if live == nil {
		return
	}
	if memo.recorded == nil {
		memo.recorded = map[*trackedScan]bool{}
	}
	for ref := range in.refs {
		live.noteRef(ref)
	}
	for e := range in.envelopes {
		if !e.scanned {
			live.noteShown(e.kind, e.subject)
		}
	}
	for scan := range in.scans {
		if memo.recorded[scan] {
			continue
		}
		memo.recorded[scan] = true
		live.noteQuery(&scan.query)
		for _, f := range scan.found {
			live.noteFound(protocol.Ref{Kind: scan.query.Kind, ID: f.id}, f.subject)
		}
	}
}
