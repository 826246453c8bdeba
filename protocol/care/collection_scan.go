package care

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"math"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
)

// maxAll bounds the memory of one read. A list that can grow beyond it needs List.
const maxAll = 100_000

// All decodes every match of a query, whatever its Limit. More than 100,000 are an error, never a shorter list.
func All[T any](r protocol.Reader, c Collection[T], q protocol.Query) ([]Found[T], error) {
	return decodeRows[T](c.declared.all(r, &q))
}

// Every yields every match of a query, whatever its Limit, without decoding it. The caller may stop early.
func Every(r protocol.Reader, q protocol.Query) iter.Seq2[protocol.Record, error] {
	q.Limit = math.MaxInt
	return r.Scan(q)
}

// Each decodes every match of a query, one at a time, for totals and exports of any size. An error ends it.
// With Shut it leaves the values zero.
func Each[T any](r protocol.Reader, c Collection[T], q protocol.Query) iter.Seq2[Found[T], error] {
	return func(yield func(Found[T], error) bool) {
		c.declared.each(r, &q, func(rec *protocol.Record, err error) bool {
			f := Found[T]{Record: *rec}
			if err == nil && !q.Shut {
				err = rec.Head().Decode(&f.Value)
			}
			return yield(f, err) && err == nil
		})
	}
}

// One decodes the first match of a query, which with Latest is the newest.
func One[T any](r protocol.Reader, c Collection[T], q protocol.Query) (f Found[T], found bool, err error) {
	f.Record, found, err = c.declared.one(r, &q, &f.Value)
	return f, found, err
}

// First decodes the first n matches of a query. more reports that it left some unread.
func First[T any](r protocol.Reader, c Collection[T], q protocol.Query, n int) (rows []Found[T], more bool, err error) {
	p := c.declared.page(r, &q, n, nil)
	rows, err = decodeRows[T](p)
	return rows, p.more && err == nil, err
}

// Any reports whether a query has a match, and does not open it.
func Any(r protocol.Reader, q protocol.Query) (bool, error) {
	for _, err := range Every(r, q.Unopened()) {
		return err == nil, scanError(&q, err)
	}
	return false, nil
}

// Tally counts the matches of a query and opens none. It stops only at a Limit that the caller set.
func Tally(r protocol.Reader, q protocol.Query) (n int, err error) {
	q.Shut, q.Limit = true, cmp.Or(q.Limit, math.MaxInt)
	for _, err := range r.Scan(q) {
		if err != nil {
			return n, fmt.Errorf("count %s by %s: %w", q.Kind, q.Index, err)
		}
		n++
	}
	return n, nil
}

// TallyUpTo counts at most limit matches. more reports that it left some uncounted.
func TallyUpTo(r protocol.Reader, q protocol.Query, limit int) (n int, more bool, err error) {
	q.Limit = limit + 1
	n, err = Tally(r, q)
	return min(n, limit), n > limit, err
}

// List decodes one page of at most size matches. after is empty for the first page, and otherwise the next of the
// page before; next is empty on the last. It holds an index time and a record ID, so records of one instant appear
// once each.
func List[T any](
	r protocol.Reader, c Collection[T], q protocol.Query, size int, after string,
) (rows []Found[T], next string, err error) {
	p := c.declared.pageAfter(r, &q, size, after, nil)
	rows, err = decodeRows[T](p)
	return rows, p.next(), err
}

// ListWhere is List of the matches that keep accepts. Filtering a page afterwards would hide what lies behind it.
func ListWhere[T any](
	r protocol.Reader, c Collection[T], q protocol.Query, size int, after string, keep func(*T) bool,
) (rows []Found[T], next string, err error) {
	p := c.declared.pageAfter(r, &q, size, after, func(rec *protocol.Record) (bool, error) {
		if keep == nil {
			return true, nil
		}
		var v T
		if err := rec.Head().Decode(&v); err != nil {
			return false, err
		}
		return keep(&v), nil
	})
	rows, err = decodeRows[T](p)
	return rows, p.next(), err
}

// PageAfter is the argument of List that continues behind a scanned record.
func PageAfter(rec *protocol.Record) string {
	return strconv.FormatInt(rec.Indexed.UnixMicro(), 36) + "~" + string(rec.Ref.ID)
}

// IndexedOr returns q, or wider while the index of q is being built after an upgrade. wider must find all that q finds,
// and the caller must filter what either yields.
func IndexedOr(r protocol.Reader, q, wider protocol.Query) (protocol.Query, error) {
	_, err := Any(r, q)
	if errors.Is(err, protocol.ErrNoIndex) {
		return wider, nil
	}
	return q, err
}

// scanned is the records of a scan, not yet decoded, or its error.
type scanned struct {
	records []protocol.Record
	shut    bool
	more    bool
	err     error
}

// decodeRows is the only part of a list that is compiled for each record type.
//
//go:noinline
func decodeRows[T any](s *scanned) ([]Found[T], error) {
	if len(s.records) == 0 {
		return nil, s.err
	}
	rows := make([]Found[T], len(s.records))
	for i := range rows {
		rows[i].Record = s.records[i]
		if s.shut {
			continue
		}
		if err := s.records[i].Head().Decode(&rows[i].Value); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

func (s *scanned) next() string {
	if !s.more {
		return ""
	}
	return PageAfter(&s.records[len(s.records)-1])
}

func scanError(q *protocol.Query, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("scan %s by %s: %w", q.Kind, q.Index, err)
}

func (d *declaration) each(r protocol.Reader, q *protocol.Query, yield func(*protocol.Record, error) bool) {
	if err := d.holds(q.Kind); err != nil {
		yield(&protocol.Record{}, err)
		return
	}
	var current protocol.Record // one allocation for the whole scan
	for rec, err := range Every(r, *q) {
		current = rec
		if !yield(&current, scanError(q, err)) || err != nil {
			return
		}
	}
}

func (d *declaration) one(r protocol.Reader, q *protocol.Query, into any) (first protocol.Record, found bool, err error) {
	d.each(r, q, func(rec *protocol.Record, failed error) bool {
		first, err = *rec, failed
		if err == nil && !q.Shut {
			err = rec.Head().Decode(into)
		}
		found = err == nil
		return false
	})
	return first, found, err
}

func (d *declaration) all(r protocol.Reader, q *protocol.Query) *scanned {
	s := d.page(r, q, maxAll, nil)
	if s.more {
		return &scanned{err: scanError(q, fmt.Errorf("over %d records: %w", maxAll, protocol.ErrTooLarge))}
	}
	return s
}

type recordFilter func(*protocol.Record) (bool, error)

// page counts what it is given instead of setting a Limit, since a reader may withhold records that a store's Limit has
// counted.
func (d *declaration) page(r protocol.Reader, q *protocol.Query, size int, keep recordFilter) *scanned {
	s := &scanned{shut: q.Shut}
	d.each(r, q, func(rec *protocol.Record, err error) bool {
		kept := true
		if err == nil && keep != nil {
			kept, err = keep(rec)
		}
		switch {
		case err != nil:
			*s = scanned{err: err}
		case !kept:
		case len(s.records) == size:
			s.more = true
		default:
			s.records = append(s.records, *rec)
		}
		return err == nil && !s.more
	})
	return s
}

func (d *declaration) pageAfter(r protocol.Reader, q *protocol.Query, size int, after string, keep recordFilter) *scanned {
	if after != "" {
		key, err := indexKey(after)
		if err != nil {
			return &scanned{err: err}
		}
		q.After = key
	}
	return d.page(r, q, max(size, 1), keep)
}

func indexKey(after string) (protocol.IndexKey, error) {
	digits, id, _ := strings.Cut(after, "~")
	micros, err := strconv.ParseInt(digits, 36, 64)
	if err != nil || !ID(id).Valid() {
		return protocol.IndexKey{}, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	return protocol.IndexKey{Time: time.UnixMicro(micros), ID: ID(id)}, nil
}
