package care

import (
	"errors"
	"iter"
	"slices"

	"xiangyi/protocol"
)

func (s RequestScope) scanCreated(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if !s.scansCreated() {
		return s.scanEstablished(q)
	}
	return s.withCreated(q, s.scanEstablished(q))
}

// withCreated follows a scan with the action's own records that match it, which no index has before the commit.
// It compares string fields only, and applies neither the query's order nor its range to them.
func (s RequestScope) withCreated(q protocol.Query, stored iter.Seq2[protocol.Record, error]) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		listed := map[protocol.Ref]bool{}
		for rec, err := range stored {
			if !yield(rec, err) || err != nil {
				return
			}
			listed[rec.Ref] = true
		}
		for _, ref := range s.writes.written {
			if ref.Kind != q.Kind || listed[ref] {
				continue
			}
			listed[ref] = true
			record, rec, err := Read(s.only(ruleIdentity), As[any](ref.Kind), ref.ID)
			if errors.Is(err, protocol.ErrNotFound) { // an outsider's revision, which does not count
				continue
			}
			if err != nil {
				yield(rec, err)
				return
			}
			if s.kind(q.Kind).matches(&q, record) && !yield(rec, nil) {
				return
			}
		}
	}
}

func (s RequestScope) scansCreated() bool { return s.has(ruleWrites) && s.writes.scansCreated }

func (k *Kind) matches(q *protocol.Query, record any) bool {
	has := func(field, want string) bool { return textAt(record, field) == want }
	return slices.ContainsFunc(k.Indexes, func(x protocol.Index) bool {
		return x.Name == q.Index && slices.EqualFunc(x.Fields, q.Match, has)
	})
}
