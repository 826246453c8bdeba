package care

import (
	"bytes"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// WithSigns gives the kind with those signings.
func (k Kind) WithSigns(signs ...Signing) Kind {
	k.Signs = signs
	return k
}

// WithMergeHistory gives the kind with that rule.
func (k Kind) WithMergeHistory(rule func(protocol.Reader, *protocol.Record) (protocol.Value, error)) Kind {
	k.MergeHistory = rule
	return k
}

// MergesByField reports whether concurrent edits of different fields are combined. Signed content and money never are.
func (k Kind) MergesByField() bool {
	switch {
	case IsIdentityRecord(k.Kind):
		return k.Kind == KindResident
	case k.Edits.Whole, k.Custody, len(k.Signs) > 0, k.isMoney():
		return false
	}
	return k.Merge == nil || k.Edits.Together != nil || k.Edits.Keys != nil || k.Edits.Finish != nil
}

func (k *Kind) isMoney() bool { return registeredPurpose(k.Kind) == ForPayment }

// decidedWhole reports whether only the resolver or the kind's decider ends a conflict. Other kinds that merge by their
// history are read as merged, so an edit includes both sides.
func (k *Kind) decidedWhole() bool {
	if k.isMoney() {
		return true
	}
	return !k.MergesByField() && !k.hasEditForm && k.MergeHistory == nil && !IsIdentityRecord(k.Kind)
}

// Settle makes one value of heads as the engine reads them, or reports that a person must decide. Of heads that say the
// same, the oldest stands, unless the kind does not merge by field: two equal payments or doses are two events.
func (k Kind) Settle(heads []protocol.Head) (protocol.Value, bool) {
	value, settled := merge.Fold(heads, k.Merge)
	isState := k.MergesByField() || k.Kind == KindSame
	if !settled && isState && merge.SameContent(heads) {
		return heads[len(heads)-1].Value, true
	}
	return value, settled
}

// kind is nil outside an Engine, where concurrent edits do not read as merged.
func (s RequestScope) kind(kind protocol.Kind) *Kind {
	if s.engine == nil {
		return nil
	}
	return s.engine.kinds[kind]
}

// merged gives a record with several heads as the county's resolver will write it, so that no page or action waits for
// that. If edits are contested, each head has its own side of them and all the rest. Custody goes by its fence instead.
func (s RequestScope) merged(rec protocol.Record) (protocol.Record, error) {
	k := s.kind(rec.Ref.Kind)
	otherPerson := func(h protocol.Head) bool { return h.Subject != rec.Head().Subject }
	if k == nil || k.Custody || slices.ContainsFunc(rec.Heads, otherPerson) {
		return rec, nil
	}
	values, err := s.rebase(k, &rec)
	if err != nil {
		return protocol.Record{}, fmt.Errorf("merge a %s: %w", k.Kind, err)
	}
	rec.Heads = withValues(rec.Heads, values)
	value, settled := k.Settle(rec.Heads)
	if !settled {
		if values != nil || k.hasEditForm || k.decidedWhole() {
			s.noteContest(&rec)
		}
		return rec, nil
	}
	// A head that wins as a whole keeps its revision, which a signature may name.
	if at := slices.IndexFunc(rec.Heads, func(h protocol.Head) bool { return bytes.Equal(h.Value, value) }); at >= 0 {
		rec.Heads = slices.Concat(rec.Heads[at:at+1], rec.Heads[:at], rec.Heads[at+1:])
		return rec, nil
	}
	rec.Heads = withValues(rec.Heads, slices.Repeat([]protocol.Value{value}, len(rec.Heads)))
	return rec, nil
}

func (s RequestScope) rebase(k *Kind, rec *protocol.Record) ([]protocol.Value, error) {
	if !k.MergesByField() {
		return nil, nil
	}
	history, err := s.history(rec.Ref)
	if err != nil {
		return nil, err
	}
	return merge.Rebase(history, rec.Heads, k.Edits)
}

// withValues copies heads, which the store may share. Content that came from a protected head stays protected.
func withValues(heads []protocol.Head, values []protocol.Value) []protocol.Head {
	out := slices.Clone(heads)
	for i, value := range values {
		out[i].Value = value
		for _, h := range heads {
			out[i].Class = max(out[i].Class, h.Class)
		}
	}
	return out
}

// noteContest remembers, for parentsOf, heads that an action has read and that no rule settles. A machine's write
// replaces what it computed before, but never a station's side of a money record.
func (s RequestScope) noteContest(rec *protocol.Record) {
	if s.identities.contested == nil {
		return
	}
	k := s.kind(rec.Ref.Kind)
	byStation := slices.ContainsFunc(rec.Heads, func(h protocol.Head) bool { return h.Site != protocol.County })
	if stationsMoney := byStation && k.isMoney(); s.identities.byMachine && !stationsMoney {
		return
	}
	if _, settled := k.Settle(rec.Heads); !settled {
		s.identities.contested[rec.Ref] = rec.Heads
	}
}

// parentsOf keeps a contest open when somebody edits another field of the record: they saw one side of it only.
// No edit ends that of a record which is decided whole.
func (s RequestScope) parentsOf(d *protocol.Draft) []protocol.Rev {
	heads := s.identities.contested[d.Ref]
	delete(s.identities.contested, d.Ref)
	if d.Parents != nil || heads == nil {
		return d.Parents
	}
	if !s.kind(d.Ref.Kind).decidedWhole() && !merge.LeavesContested(heads, d.Value) {
		return nil
	}
	return []protocol.Rev{heads[0].Rev}
}
