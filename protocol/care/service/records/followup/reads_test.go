package followup_test

import (
	"context"
	"fmt"
	"iter"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/followup"
)

// countingStore counts scans, and the records that are looked up by name or for a row of a scan.
type countingStore struct {
	protocol.Store
	scans, lookups int
	moreEnrolments int // of other villages, which the index lists first
}

func (s *countingStore) View(ctx context.Context, look func(protocol.Reader) error) error {
	return s.Store.View(ctx, func(r protocol.Reader) error { return look(countingReader{r, s}) })
}

type countingReader struct {
	protocol.Reader
	of *countingStore
}

func (r countingReader) Get(ref protocol.Ref) (protocol.Record, error) {
	r.of.lookups++
	return r.Reader.Get(ref)
}

func (r countingReader) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	r.of.lookups++
	return r.Reader.Heads(ref)
}

func (r countingReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	r.of.scans++
	return func(yield func(protocol.Record, error) bool) {
		for n := 0; q.Kind == followup.KindEnrolment && q.IndexOnly && n < r.of.moreEnrolments; n++ {
			if !yield(protocol.Record{Ref: protocol.Ref{Kind: q.Kind, ID: care.ID(fmt.Sprint("other", n, ".", dm))}}, nil) {
				return
			}
		}
		for rec, err := range r.Reader.Scan(q) {
			if !q.IndexOnly {
				r.of.lookups++
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

// showInPortal runs a view on the county's records, through a counting store.
func (f *fixture) showInPortal(store *countingStore, who care.Actor, view protocol.ActionName, input string) any {
	f.t.Helper()
	f.Settle()
	store.Store = f.County().Model
	engine, err := care.NewEngine(store, care.InCounty, nil, services)
	if err != nil {
		f.t.Fatal(err)
	}
	page, err := engine.Show(f.t.Context(), care.Request{Actor: who, Name: view, Input: []byte(input)})
	if err != nil {
		f.t.Fatal(err)
	}
	return page
}

func TestPortalReadsNoRecordOfResidentsOnNoRegister(t *testing.T) {
	const healthy = 30
	for _, c := range []struct {
		view      protocol.ActionName
		who       care.Actor
		scansEach int
	}{
		{"followup.list", doctor, 0},
		{"followup.rates", supervisor, 0},
		{"followup.proposed", doctor, 4}, // for notes, statements, hospital documents and imported rows
	} {
		t.Run(string(c.view), func(t *testing.T) {
			f := setUp(t)
			f.enrol("patient", 60, dm)
			f.station.Restore()
			var before, after countingStore
			f.showInPortal(&before, c.who, c.view, `{}`)
			for n := range healthy {
				f.enrol(care.ID(fmt.Sprint("healthy", n)), 40)
			}
			f.showInPortal(&after, c.who, c.view, `{}`)
			if after.lookups > before.lookups {
				t.Errorf("%d lookups with %d more residents, %d without", after.lookups, healthy, before.lookups)
			}
			if after.scans > before.scans+healthy*c.scansEach {
				t.Errorf("%d scans with %d more residents, %d without", after.scans, healthy, before.scans)
			}
		})
	}
}

func TestPortalListIsCompleteInACountyOfAnySize(t *testing.T) {
	f := setUp(t)
	f.enrol("patient", 60, dm)
	f.enrol("healthy", 40)
	f.station.Restore()
	for _, more := range []int{0, 100, 100_000} {
		page := f.showInPortal(&countingStore{moreEnrolments: more}, doctor, "followup.list", `{"list":"diabetes"}`)
		if rows := page.(followup.ListPage).Rows; len(rows) != 1 {
			t.Errorf("beside %d other enrolments it lists %+v, want the patient", more, rows)
		}
	}
}
