package followup_test

import (
	"context"
	"fmt"
	"iter"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/followup"
)

// countingStore counts reads by name and scans. Neither Heads nor the rows of a scan count.
type countingStore struct {
	protocol.Store
	reads int
}

func (s *countingStore) View(ctx context.Context, look func(protocol.Reader) error) error {
	return s.Store.View(ctx, func(r protocol.Reader) error { return look(countingReader{r, s}) })
}

type countingReader struct {
	protocol.Reader
	of *countingStore
}

func (r countingReader) Get(ref protocol.Ref) (protocol.Record, error) {
	r.of.reads++
	return r.Reader.Get(ref)
}

func (r countingReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	r.of.reads++
	return r.Reader.Scan(q)
}

func TestPortalListReadsNothingOfResidentsOnNoRegister(t *testing.T) {
	f := setUp(t)
	f.enrol("patient", 60, dm)
	f.station.Restore()
	reads := func() int {
		f.Settle()
		store := &countingStore{Store: f.County().Model}
		engine, err := care.NewEngine(store, care.InCounty, nil, services)
		if err != nil {
			t.Fatal(err)
		}
		page, err := engine.Show(t.Context(), care.Request{Actor: doctor, Name: "followup.list", Input: []byte(`{"list":"diabetes"}`)})
		if err != nil {
			t.Fatal(err)
		}
		if rows := page.(followup.ListPage).Rows; len(rows) != 1 {
			t.Fatalf("listed %+v, want the patient", rows)
		}
		return store.reads
	}
	alone := reads()
	for n := range 30 {
		f.enrol(care.ID(fmt.Sprint("healthy", n)), 40)
	}
	if got := reads(); got > alone {
		t.Errorf("%d reads with 30 more residents, %d without", got, alone)
	}
}
