package payment

import (
	"fmt"
	"iter"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// openCounter counts the records that are decrypted, by kind.
type openCounter struct {
	protocol.Reader
	opened map[protocol.Kind]int
}

func (r openCounter) Get(ref protocol.Ref) (protocol.Record, error) {
	r.opened[ref.Kind]++
	return r.Reader.Get(ref)
}

func (r openCounter) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range r.Reader.Scan(q) {
			if !q.Shut {
				r.opened[q.Kind]++
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

// buildingIndex is a store in which an upgrade has not finished an index.
type buildingIndex struct {
	protocol.Reader
	name string
}

func (r buildingIndex) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Index == r.name {
		return func(yield func(protocol.Record, error) bool) { yield(protocol.Record{}, protocol.ErrNoIndex) }
	}
	return r.Reader.Scan(q)
}

func TestCodesOpenOnePriceOfEachCodeAndOnlyUndatedUploads(t *testing.T) {
	w := caretest.New(t, caretest.People(billing.KindPrice, chart.KindMedicine), care.Service{Name: "payment", Kinds: kinds()})
	county := w.County()
	for n := range 50 {
		place := care.ID(fmt.Sprintf("v%02d", n))
		county.Seed(billing.PriceRef(place, "AB.1"), "", &billing.Price{Code: "AB.1", Stopped: n == 0})
		county.Seed(billing.PriceRef(place, "1"), "", &billing.Price{Code: "1"})
		county.Seed(UploadKind.Ref(place), "", &Upload{At: w.Now(), Active: true})
	}
	county.Seed(billing.PriceRef("v49", "rare"), "", &billing.Price{Code: "rare"})
	for id, u := range map[care.ID]Upload{
		"digit":  {Undated: "0a B1", Active: true},
		"letter": {Undated: "zinc B2", Active: true},
		"again":  {Undated: "zinc B2", Active: true},
		"parked": {Undated: "iron B3"},
	} {
		u.At = w.Now()
		county.Seed(UploadKind.Ref(id), "", &u)
	}
	list := func(building string) map[protocol.Kind]int {
		opened := map[protocol.Kind]int{}
		county.Look(func(r protocol.Reader) error {
			entries, err := codeEntries(openCounter{buildingIndex{r, building}, opened})
			var got []string
			for _, e := range entries {
				got = append(got, e.Own)
			}
			slices.Sort(got)
			if want := []string{"0a B1", "1", "AB.1", "rare", "zinc B2"}; !slices.Equal(got, want) {
				t.Errorf("while %q is built, the entries are %q, want %q", building, got, want)
			}
			return err
		})
		return opened
	}
	if opened := list(""); opened[billing.KindPrice] != 4 || opened[KindUpload] != 3 {
		t.Errorf("opened %v, want 4 prices and 3 uploads", opened)
	}
	if opened := list("undated"); opened[KindUpload] != 53 {
		t.Errorf("opened %v without the index, want each active upload once", opened)
	}
}
