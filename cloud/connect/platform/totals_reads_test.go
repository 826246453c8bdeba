package platform_test

import (
	"context"
	"fmt"
	"iter"
	"testing"

	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/stamp"
)

// receiptCounter counts the scans of a document's receipts, with which each comparison begins.
type receiptCounter struct {
	protocol.Store
	scans int
}

func (s *receiptCounter) View(ctx context.Context, look func(protocol.Reader) error) error {
	return s.Store.View(ctx, func(r protocol.Reader) error { return look(receiptReader{r, r.(stamp.Source), s}) })
}

type receiptReader struct {
	protocol.Reader
	stamp.Source
	of *receiptCounter
}

func (r receiptReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Kind == care.KindDelivery {
		r.of.scans++
	}
	return r.Reader.Scan(q)
}

// totalsWatcher opens 上传核对 through an engine of its own, which is as empty as that of a node after its start.
type totalsWatcher struct {
	fixture
	platform region.Platform
	store    *receiptCounter
	engine   *care.Engine
}

// watchTotals has five notes delivered to one of two receivers.
func (f fixture) watchTotals() *totalsWatcher {
	w := &totalsWatcher{fixture: f, store: &receiptCounter{Store: f.Model}}
	f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{
		Titles:    map[care.ID]string{"platform.a": "市平台", "platform.b": "省平台"},
		Documents: map[care.ID][]string{"platform.a": {"note"}, "platform.b": {"note"}},
	})
	f.join("a", &w.platform, visitDocuments)
	for n := range 5 {
		f.note(care.ID(fmt.Sprint("n", n+1)), "p1", "休息")
	}
	var err error
	if w.engine, err = care.NewEngine(w.store, care.InCounty, nil, serviceregistry.Services()); err != nil {
		f.t.Fatal(err)
	}
	return w
}

func (w *totalsWatcher) expect(when string, comparisons int, delivered string) {
	w.t.Helper()
	w.store.scans = 0
	input := fmt.Appendf(nil, `{"from":%q,"until":%q}`, visitDay, visitDay)
	page, err := w.engine.Show(w.t.Context(), care.Request{Actor: operator, Name: "delivery.totals", Input: input})
	if err != nil {
		w.t.Fatal(err)
	}
	if w.store.scans != comparisons {
		w.t.Errorf("%s: %d scans of receipts, want %d", when, w.store.scans, comparisons)
	}
	if got := countCell(page.(delivery.TotalsPage), "已送达").Text; got != delivered {
		w.t.Errorf("%s: %s delivered, want %s", when, got, delivered)
	}
}

func (w *totalsWatcher) prepare(when string, daysLater, comparisons int) {
	w.t.Helper()
	w.store.scans = 0
	before := w.store.Last()
	if err := delivery.PrepareTotals(w.t.Context(), w.engine, visitTime.AddDate(0, 0, daysLater)); err != nil {
		w.t.Fatal(err)
	}
	if w.store.scans != comparisons {
		w.t.Errorf("%s: %d documents prepared, want %d", when, w.store.scans, comparisons)
	}
	if w.store.Last() != before {
		w.t.Errorf("%s: preparing wrote a Change", when)
	}
}

func TestTotalsCompareOnlyChangedDocuments(t *testing.T) {
	inBubble(t, "two receivers", func(f fixture) {
		w := f.watchTotals()
		w.expect("at first", 5, "5")
		w.expect("without a change", 0, "5")
		f.note("n6", "p1", "休息")
		w.expect("after a new note", 1, "6")
		w.platform.Set(region.Refusing, "")
		f.note("n2", "p1", "多饮水")
		w.expect("after a refused correction", 1, "5")
		f.withdraw(chart.KindVisitNote, "n3")
		w.expect("after a withdrawal", 1, "4")
	})
}

func TestPreparedTotalsAreQuickAndNeverStale(t *testing.T) {
	inBubble(t, "two receivers", func(f fixture) {
		w := f.watchTotals()
		w.prepare("two days later", 2, 0)
		w.prepare("on the next day", 1, 5)
		w.expect("at the first opening", 0, "5")
		w.platform.Set(region.Refusing, "")
		f.note("n2", "p1", "多饮水")
		w.expect("before the next round", 1, "4")
		f.note("n3", "p1", "多饮水")
		w.prepare("after a correction", 0, 1)
		w.expect("after that round", 0, "3")

		// Together these are several times the writes whose stamps the model remembers.
		for round := range 20 {
			for n := range 50 {
				f.Seed(protocol.Ref{Kind: delivery.KindQueue, ID: care.ID(fmt.Sprint("q", round, "-", n))}, "", &delivery.Queue{})
			}
			w.prepare("after other writes", 0, 0)
		}
		w.expect("after other writes", 0, "3")
	})
}
