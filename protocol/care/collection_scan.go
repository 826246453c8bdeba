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
func All[T any](r protocol.Reader, q protocol.Query) ([]Found[T], error) {
	rows, more, err := collectPage[T](r, q, maxAll, nil)
	if more {
		return nil, fmt.Errorf("scan %s by %s: over %d records: %w", q.Kind, q.Index, maxAll, protocol.ErrTooLarge)
	}
	return rows, err
}

// Every yields every match of a query, whatever its Limit, without decoding it. The caller may stop early.
func Every(r protocol.Reader, q protocol.Query) iter.Seq2[protocol.Record, error] {
	q.Limit = math.MaxInt
	return r.Scan(q)
}

// Each decodes every match of a query, one at a time, for totals and exports of any size. An error ends it.
// With Shut it leaves the values zero.
func Each[T any](r protocol.Reader, q protocol.Query) iter.Seq2[Found[T], error] {
	return func(yield func(Found[T], error) bool) {
		for rec, err := range Every(r, q) {
			f := Found[T]{Record: rec}
			if err != nil {
				err = fmt.Errorf("scan %s by %s: %w", q.Kind, q.Index, err)
			} else if !q.Shut {
				err = protocol.Decode(rec.Head().Value, &f.Value)
			}
			if !yield(f, err) || err != nil {
				return
			}
		}
	}
}

// One decodes the first match of a query, which with Latest is the newest.
func One[T any](r protocol.Reader, q protocol.Query) (f Found[T], found bool, err error) {
	for f, err := range Each[T](r, q) {
		return f, err == nil, err
	}
	return f, false, nil
}

// First decodes the first n matches of a query. more reports that it left some unread.
func First[T any](r protocol.Reader, q protocol.Query, n int) (rows []Found[T], more bool, err error) {
	return collectPage[T](r, q, n, nil)
}

// Any reports whether a query has a match, and does not open it.
func Any(r protocol.Reader, q protocol.Query) (bool, error) {
	q.Shut = true
	_, found, err := One[struct{}](r, q)
	return found, err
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
func List[T any](r protocol.Reader, q protocol.Query, size int, after string) (rows []Found[T], next string, err error) {
	return ListWhere[T](r, q, size, after, nil)
}

// ListWhere is List of the matches that keep accepts. Filtering a page afterwards would hide what lies behind it.
func ListWhere[T any](
	r protocol.Reader, q protocol.Query, size int, after string, keep func(*T) bool,
) (rows []Found[T], next string, err error) {
	if after != "" {
		if q.After, err = indexKey(after); err != nil {
			return nil, "", err
		}
	}
	rows, more, err := collectPage(r, q, max(size, 1), keep)
	if more {
		next = PageAfter(&rows[len(rows)-1].Record)
	}
	return rows, next, err
}

// PageAfter is the argument of List that continues behind a scanned record.
func PageAfter(rec *protocol.Record) string {
	return strconv.FormatInt(rec.Indexed.UnixMicro(), 36) + "~" + string(rec.Ref.ID)
}

func indexKey(after string) (protocol.IndexKey, error) {
	digits, id, _ := strings.Cut(after, "~")
	micros, err := strconv.ParseInt(digits, 36, 64)
	if err != nil || !ID(id).Valid() {
		return protocol.IndexKey{}, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	return protocol.IndexKey{Time: time.UnixMicro(micros), ID: ID(id)}, nil
}

// collectPage counts what it is given instead of setting a Limit, since a reader may withhold records that a store's
// Limit has counted.
func collectPage[T any](r protocol.Reader, q protocol.Query, size int, keep func(*T) bool) ([]Found[T], bool, error) {
	var rows []Found[T]
	for f, err := range Each[T](r, q) {
		if err != nil {
			return nil, false, err
		}
		if keep != nil && !keep(&f.Value) {
			continue
		}
		if len(rows) == size {
			return rows, true, nil
		}
		rows = append(rows, f)
	}
	return rows, false, nil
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
