package care

import (
	"iter"

	"xiangyi/protocol"
)

// ConnectorReader gives a store's reader the rules of a clinical action: linked records are one person, and what was
// entered in error is not found. Orders, prescriptions and other records of the mode RetractWorkflow stay, since their
// cancellation must be sent. History hides nothing.
func (e *Engine) ConnectorReader(stored protocol.Reader) protocol.Reader {
	h := hidingFor(Machine("connect"), ForCare, false)
	return e.begin(stored).withRetractions(h, nil).withLinks(e.indexes).with(ofConnector)
}

// ReadStored is ReadOrNone past the links and withdrawals of a ConnectorReader. Any other reader is read as it is.
func ReadStored[T any](r protocol.Reader, c Collection[T], id ID) (T, error) {
	return ReadOrNone(storedForConnector(r), c, id)
}

func storedForConnector(r protocol.Reader) protocol.Reader {
	if scopeOf(r).is(ofConnector) {
		return unchecked(r)
	}
	return r
}

// StoredRefs names every match of a query, also the records that were entered in error and whose withdrawal a receiver
// may lack. It opens nothing: reading each of them through r applies the access rule.
func StoredRefs(r protocol.Reader, q protocol.Query) iter.Seq2[protocol.Ref, error] {
	q.Shut = true
	return func(yield func(protocol.Ref, error) bool) {
		for rec, err := range Every(unchecked(r), q) {
			if !yield(rec.Ref, err) {
				return
			}
		}
	}
}
