package care

import (
	"iter"

	"xiangyi/protocol"
)

// ConnectorReader wraps a store's reader as a clinical action has it: linked records are one person, and what was
// entered in error is not found. Orders, prescriptions and other records of the mode RetractWorkflow stay, since their
// cancellation must be sent. History hides nothing.
func (e *Engine) ConnectorReader(stored protocol.Reader) protocol.Reader {
	stored = e.established(stored)
	filter := e.withoutRetracted(stored, Machine("connect"), ForCare, false, nil)
	return connectorReader{&people{Reader: filter, indexes: e.indexes}, stored}
}

type connectorReader struct {
	*people
	stored protocol.Reader
}

// ReadStored is ReadOrNone past the links and withdrawals of a ConnectorReader. Any other reader is read as it is.
func ReadStored[T any](r protocol.Reader, ref protocol.Ref) (T, error) {
	if c, ok := r.(connectorReader); ok {
		r = c.stored
	}
	return ReadOrNone[T](r, ref)
}

// StoredRefs names every match of a query, also the records that were entered in error and whose withdrawal a receiver
// may lack. It opens nothing: reading each of them through r applies the access rule.
func StoredRefs(r protocol.Reader, q protocol.Query) iter.Seq2[protocol.Ref, error] {
	q.Shut = true
	return func(yield func(protocol.Ref, error) bool) {
		for rec, err := range Every(innermost(r), q) {
			if !yield(rec.Ref, err) {
				return
			}
		}
	}
}
