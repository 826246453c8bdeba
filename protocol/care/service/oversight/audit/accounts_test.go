package audit

import (
	"cmp"
	"iter"
	"testing"
	"time"

	"xiangyi/protocol"
)

// manyRecords finds n empty records for any query. Like a store, it ends a scan at its Limit.
type manyRecords struct {
	protocol.Reader
	n int
}

func (r manyRecords) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		rec := protocol.Record{Heads: []protocol.Head{{Write: protocol.Write{Value: []byte("{}")}}}}
		for range min(r.n, cmp.Or(q.Limit, protocol.DefaultLimit)) {
			if !yield(rec, nil) {
				return
			}
		}
	}
}

func TestAccountsListEveryRecordOfABusyPeriod(t *testing.T) {
	const n = 20_001
	got, err := accounts(manyRecords{n: n}, time.Time{}, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	if requests, alerts := len(got[0].Rows), len(got[1].Rows); requests != n || alerts != 2*n {
		t.Errorf("%d requests and %d alerts, want %d and %d", requests, alerts, n, 2*n)
	}
}
