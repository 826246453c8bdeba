package care

import (
	"iter"
	"time"

	"xiangyi/protocol"
)

// In the county a doctor may read few of everybody's records, and the access rule asks every service about each person.
// These bound what one page examines.
const (
	maxSearched       = 1000
	maxSearchedPeople = 200
)

// Search is List for a newest-first list across people. In the county it can end before the page is full: before is then
// the To of the next page's query. At most one of next and before is set.
func Search[T any](
	l *Look, c Collection[T], q protocol.Query, size int, after string,
) (rows []Found[T], next string, before time.Time, err error) {
	r, window := l.searching()
	rows, next, err = List(r, c, q, size, after)
	return rows, next, window.before, err
}

func (l *Look) searching() (protocol.Reader, *searchWindow) {
	s, window := l.fork(), &searchWindow{}
	if l.Site() == protocol.County {
		s.window = window
	}
	return s, window
}

// searchWindow ends a scan beneath the access rule. It never ends among the records of one instant.
type searchWindow struct {
	before time.Time // set if older records were left
}

// bound leaves the rows as they are if w is nil.
func (w *searchWindow) bound(rows iter.Seq2[protocol.Record, error]) iter.Seq2[protocol.Record, error] {
	if w == nil {
		return rows
	}
	return func(yield func(protocol.Record, error) bool) {
		var last time.Time
		records, people := 0, map[ID]bool{}
		for rec, err := range rows {
			if err != nil {
				yield(rec, err)
				return
			}
			spent := records >= maxSearched || len(people) >= maxSearchedPeople
			if spent && rec.Indexed.Before(last) {
				w.before = last
				return
			}
			records, last, people[rec.Head().Subject] = records+1, rec.Indexed, true
			if !yield(rec, nil) {
				return
			}
		}
	}
}
