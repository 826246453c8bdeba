package safety

import (
	"iter"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

// wholeCounty is a store in which every leak has listed countyPeople people.
type wholeCounty struct{ protocol.Reader }

const countyPeople = 100_001

func (w wholeCounty) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Kind != KindReached || q.Match[1] != string(Listed) {
		return w.Reader.Scan(q)
	}
	value, err := protocol.Encode(Reached{Person: "p-000", State: Listed})
	rec := protocol.Record{Heads: []protocol.Head{{Write: protocol.Write{Value: value}}}}
	return func(yield func(protocol.Record, error) bool) {
		for range countyPeople {
			if !yield(rec, err) {
				return
			}
		}
	}
}

func TestLeakPageCountsAWholeCounty(t *testing.T) {
	caretest.New(t, staff(), people(0), Service(nobody)).County().Look(func(r protocol.Reader) error {
		var page LeakPage
		err := page.reached(care.NewLook(wholeCounty{r}, sure), &leakInput{Matter: "m1", Query: list.Query{Page: 2}}, &Leak{})
		if err != nil {
			return err
		}
		if listed := page.Counts.Rows[1].Value; listed != "100001" || len(page.People.Rows) != 50 || !page.Begin {
			t.Errorf("%s listed, %d rows, telling offered: %v", listed, len(page.People.Rows), page.Begin)
		}
		left, err := untold(wholeCounty{r}, "m1")
		if left != countyPeople {
			t.Errorf("%d are untold", left)
		}
		return err
	})
}
