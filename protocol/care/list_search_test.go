package care_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

type searchPage struct {
	After  string    `json:"after,omitempty"`
	Before time.Time `json:"before,omitzero"`
	notes  []care.ID
}

func TestSearchLeadsToEveryReadableRecordOnce(t *testing.T) {
	service := forgetful()
	view := care.View{Name: "forgetful.search", Roles: care.Roles(care.CountyDoctor), Purpose: care.ForCare}
	service.Views = append(service.Views, care.Show(view, func(l *care.Look, in searchPage) (searchPage, error) {
		q := chart.AllVisitNotes.Before(in.Before).NewestFirst()
		rows, next, before, err := care.Search(l, care.As[ruleNote](chart.KindVisitNote), q, 2, in.After)
		out := searchPage{After: next, Before: before}
		if next != "" {
			out.Before = in.Before
		}
		for _, row := range rows {
			out.notes = append(out.notes, row.Ref.ID)
		}
		return out, err
	}))
	w := caretest.New(t, caretest.People(), service)
	county := w.County()
	county.Register("anna", care.Person{Name: "示例"}, care.ConsentHealth)
	var want []care.ID
	for n := range 450 { // seven an instant, so that a page's 200 people end within one
		id, person := care.ID(fmt.Sprintf("n%03d", n)), care.ID(fmt.Sprint("stranger", n))
		if n < 3 || n == 246 {
			person, want = "anna", slices.Insert(want, 0, id)
		}
		county.Seed(chart.VisitNoteKind.Ref(id), person, &ruleNote{Person: person, At: w.Now().Add(time.Duration(n/7) * time.Second)})
	}
	var got []care.ID
	var sizes []int
	for page := (searchPage{}); len(sizes) == 0 || page.After != "" || !page.Before.IsZero(); {
		page = caretest.Show[searchPage](county, caretest.Staff("d1", care.CountyDoctor), view.Name, page)
		got, sizes = append(got, page.notes...), append(sizes, len(page.notes))
	}
	if !slices.Equal(got, want) || !slices.Equal(sizes, []int{1, 0, 2, 1}) {
		t.Errorf("pages of %v with %v, want %v", sizes, got, want)
	}
}

func TestIndexedOrFallsBackOnlyWithoutTheIndex(t *testing.T) {
	caretest.New(t, notes()).County().Look(func(r protocol.Reader) error {
		for index, want := range map[string]string{"person": "person", "not-built": "wider"} {
			q := notesOf("anna")
			q.Index = index
			got, err := care.IndexedOr(r, q, protocol.Query{Index: "wider"})
			if err != nil {
				return err
			}
			if got.Index != want || got.Limit != 0 {
				t.Errorf("for %s it gives %+v", index, got)
			}
		}
		return nil
	})
}
