package care

import (
	"fmt"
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
	rows, more, err := collectPage[T](r, q, maxAll)
	if more {
		return nil, fmt.Errorf("scan %s by %s: over %d records: %w", q.Kind, q.Index, maxAll, protocol.ErrTooLarge)
	}
	return rows, err
}

// List decodes one page of at most size matches. after is empty for the first page, and otherwise the next of the
// page before; next is empty on the last. It holds an index time and a record ID, so records of one instant appear
// once each. A time in RFC 3339 is taken too, and continues strictly beyond it.
func List[T any](r protocol.Reader, q protocol.Query, size int, after string) (rows []Found[T], next string, err error) {
	if after != "" {
		if q, err = continued(q, after); err != nil {
			return nil, "", err
		}
	}
	rows, more, err := collectPage[T](r, q, max(size, 1))
	if more {
		next = PageAfter(&rows[len(rows)-1].Record)
	}
	return rows, next, err
}

// PageAfter is the argument of List that continues behind a scanned record.
func PageAfter(rec *protocol.Record) string {
	return strconv.FormatInt(rec.Indexed.UnixMicro(), 36) + "~" + string(rec.Ref.ID)
}

func continued(q protocol.Query, after string) (protocol.Query, error) {
	if at, err := time.Parse(time.RFC3339Nano, after); err == nil {
		if q.Latest && (q.To.IsZero() || at.Before(q.To)) {
			q.To = at
		} else if !q.Latest && !at.Before(q.From) {
			q.From = at.Add(time.Microsecond)
		}
		return q, nil
	}
	digits, id, _ := strings.Cut(after, "~")
	micros, err := strconv.ParseInt(digits, 36, 64)
	if err != nil || !ID(id).Valid() {
		return q, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	q.After = protocol.IndexKey{Time: time.UnixMicro(micros), ID: ID(id)}
	return q, nil
}

// collectPage counts what it is given instead of setting a Limit, since a reader may withhold records that a store's
// Limit has counted.
func collectPage[T any](r protocol.Reader, q protocol.Query, size int) (rows []Found[T], more bool, err error) {
	q.Limit = math.MaxInt
	for rec, err := range r.Scan(q) {
		if err != nil {
			return nil, false, fmt.Errorf("scan %s by %s: %w", q.Kind, q.Index, err)
		}
		if len(rows) == size {
			return rows, true, nil
		}
		f := Found[T]{Record: rec}
		if err := protocol.Decode(rec.Head().Value, &f.Value); err != nil {
			return nil, false, err
		}
		rows = append(rows, f)
	}
	return rows, false, nil
}
