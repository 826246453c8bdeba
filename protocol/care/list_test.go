package care_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func notesOf(person string) protocol.Query {
	return protocol.Query{Kind: "note", Index: "person", Match: []string{person}}
}

func seedNotes(s *caretest.Site, person care.ID, count int, at time.Time) {
	for n := range count {
		id := care.ID(fmt.Sprintf("%s-%04d", person, n))
		s.Seed(protocol.Ref{Kind: "note", ID: id}, person, &note{person, string(id), at})
	}
}

func TestListPagesOneInstantExactlyOnce(t *testing.T) {
	pager := care.Service{Name: "pager", Views: []care.View{care.Show(
		care.View{Name: "pager.all", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare},
		func(l *care.Look, q protocol.Query) (texts []string, err error) {
			for after := ""; ; {
				rows, next, err := care.List(l, care.As[note](q.Kind), q, 10, after)
				if len(rows) != 10 {
					t.Errorf("a page of %d rows: %v", len(rows), err)
				}
				for _, row := range rows {
					texts = append(texts, row.Value.Text)
				}
				if after = next; after == "" {
					return texts, err
				}
			}
		})}}
	w := caretest.New(t, notes(), pager)
	v := w.Station("v01")
	seedNotes(v, "anna", 25, w.Now())
	seedNotes(v, "linked", 25, w.Now())
	v.Seed(care.SameKind.Ref("linked"), "anna", &care.Same{Person: "anna", Other: "linked", On: true, At: w.Now()})

	q := notesOf("anna")
	oldest := caretest.Show[[]string](v, doctor, "pager.all", q)
	q.Latest = true
	newest := caretest.Show[[]string](v, doctor, "pager.all", q)
	slices.Reverse(newest)
	if len(slices.Compact(slices.Clone(oldest))) != 50 || !slices.IsSorted(oldest) || !slices.Equal(oldest, newest) {
		t.Errorf("oldest first: %v\nnewest first, reversed: %v", oldest, newest)
	}
	v.Look(func(r protocol.Reader) error {
		_, _, err := care.List(r, care.As[note](q.Kind), q, 10, "yesterday")
		if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != "bad-input" {
			t.Errorf("a malformed page token gave %v", err)
		}
		return nil
	})
}

// failures keeps what a test would have failed with.
type failures struct {
	testing.TB
	said []string
}

func (f *failures) Errorf(format string, args ...any) {
	f.said = append(f.said, fmt.Sprintf(format, args...))
}

func TestOnlyASilentCutFailsATest(t *testing.T) {
	inner := &failures{TB: t}
	w := caretest.New(inner, notes())
	v := w.Station("v01")
	seedNotes(v, "full", protocol.DefaultLimit, w.Now())
	seedNotes(v, "over", 1200, w.Now())
	v.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.As[note]("note"), notesOf("over"))
		if len(all) != 1200 {
			t.Errorf("All found %d of 1,200: %v", len(all), err)
		}
		if n, err := care.Tally(r, notesOf("over")); n != 1200 {
			t.Errorf("Tally counted %d of 1,200: %v", n, err)
		}
		last := func(n *note) bool { return n.Text == "over-1199" }
		if rows, next, err := care.ListWhere(r, care.As[note]("note"), notesOf("over"), 1, "", last); len(rows) != 1 || next != "" {
			t.Errorf("the last record, filtered: %d rows, next %q: %v", len(rows), next, err)
		}
		if _, err := caretest.Collect[note](r, notesOf("full")); err != nil || inner.said != nil {
			t.Errorf("complete reads were reported: %v, %v", inner.said, err)
		}
		_, err = caretest.Collect[note](r, notesOf("over"))
		if len(inner.said) != 1 || !strings.Contains(inner.said[0], "note by person") {
			t.Errorf("the cut was reported as %q", inner.said)
		}
		return err
	})
}
