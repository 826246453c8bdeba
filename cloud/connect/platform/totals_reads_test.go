package platform_test

import (
	"context"
	"fmt"
	"iter"
	"testing"

	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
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

func TestTotalsCompareOnlyChangedDocuments(t *testing.T) {
	inBubble(t, "two receivers", func(f fixture) {
		var p region.Platform
		f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{
			Titles:    map[care.ID]string{"platform.a": "市平台", "platform.b": "省平台"},
			Documents: map[care.ID][]string{"platform.a": {"note"}, "platform.b": {"note"}},
		})
		f.join("a", &p, visitDocuments)
		for n := range 5 {
			f.note(care.ID(fmt.Sprint("n", n+1)), "p1", "休息")
		}
		store := &receiptCounter{Store: f.Model}
		engine, err := care.NewEngine(store, care.InCounty, nil, serviceregistry.Services())
		if err != nil {
			f.t.Fatal(err)
		}
		expect := func(when string, comparisons int, delivered string) {
			f.t.Helper()
			store.scans = 0
			input := fmt.Appendf(nil, `{"from":%q,"until":%q}`, visitDay, visitDay)
			page, err := engine.Show(f.t.Context(), care.Request{Actor: operator, Name: "delivery.totals", Input: input})
			if err != nil {
				f.t.Fatal(err)
			}
			if store.scans != comparisons {
				f.t.Errorf("%s: %d scans of receipts, want %d", when, store.scans, comparisons)
			}
			if got := countCell(page.(delivery.TotalsPage), "已送达").Text; got != delivered {
				f.t.Errorf("%s: %s delivered, want %s", when, got, delivered)
			}
		}
		expect("at first", 5, "5")
		expect("without a change", 0, "5")
		f.note("n6", "p1", "休息")
		expect("after a new note", 1, "6")
		p.Set(region.Refusing, "")
		f.note("n2", "p1", "多饮水")
		expect("after a refused correction", 1, "5")
	})
}
