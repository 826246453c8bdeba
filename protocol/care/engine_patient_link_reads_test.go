package care_test

import (
	"fmt"
	"iter"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// scanCounter counts the scans that are started.
type scanCounter struct {
	protocol.Reader
	scans *int
}

func (r scanCounter) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	*r.scans++
	return r.Reader.Scan(q)
}

func TestLinksOfAVillageAreReadOnceAndNotForEachResident(t *testing.T) {
	const residents, links = 1500, 40
	w := caretest.New(t, caretest.People())
	county := w.County()
	id := func(n int) care.ID { return care.ID(fmt.Sprintf("p%04d", n)) }
	want := map[care.ID][]care.ID{}
	for n := range links {
		main, other := id(n*37), id(n*37+1)
		on := n%2 == 0
		county.Seed(care.SameKind.Ref(other), main, &care.Same{Person: main, Other: other, On: on, At: w.Now()})
		if on {
			want[main], want[other] = []care.ID{main, other}, []care.ID{main, other}
		}
	}
	scans := 0
	county.Look(func(r protocol.Reader) error {
		r = county.Engine.Linked(scanCounter{r, &scans})
		for n := range residents {
			got, err := care.Names(r, id(n))
			if err != nil {
				return err
			}
			names, linked := want[id(n)]
			if !linked {
				names = []care.ID{id(n)}
			}
			if !slices.Equal(got, names) {
				t.Errorf("%s has the names %v, want %v", id(n), got, names)
			}
		}
		return nil
	})
	if most := 10 * links; scans > most {
		t.Errorf("%d scans for %d residents, want at most %d", scans, residents, most)
	}
}
