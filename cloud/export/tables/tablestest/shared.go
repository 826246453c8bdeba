package tablestest

import (
	"iter"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// modelReader is what the engine asks of a store's reader.
type modelReader interface {
	protocol.Reader
	stamp.Source
	Kind(protocol.Kind) (protocol.KindSpec, bool)
	CursorOf(protocol.Position) (protocol.Cursor, error)
}

// SharedReader lets an export's workers use one reader of a caretest.Model, which allows one view at a time and builds
// its indexes in the first scan.
type SharedReader struct {
	modelReader
	scanning sync.Mutex
}

// Share wraps the reader of a model's view.
func Share(r protocol.Reader) *SharedReader { return &SharedReader{modelReader: r.(modelReader)} }

// View gives the same reader again.
func (s *SharedReader) View(look func(protocol.Reader) error) error { return look(s) }

// Scan implements protocol.Reader.
func (s *SharedReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		s.scanning.Lock()
		defer s.scanning.Unlock()
		s.modelReader.Scan(q)(func(record protocol.Record, err error) bool {
			s.scanning.Unlock()
			defer s.scanning.Lock()
			return yield(record, err)
		})
	}
}
