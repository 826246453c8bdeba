package store

import (
	"errors"

	"xiangyi/protocol"
)

// Peek is Get without adding the record to the action's read set, so that a concurrent change to it does not make the
// action run again. It is for access decisions, which no invariant rests on.
func (t *tx) Peek(ref protocol.Ref) (protocol.Record, error) {
	r, err := t.over.get(ref, t.Snapshot.Get)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		t.fault = errors.Join(t.fault, err)
	}
	return r, err
}
