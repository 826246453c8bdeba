package othercounty_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/caretest/lands"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/service/people/othercounty"
)

func TestEveryQuestionAndVisitIsOnSomePage(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.Meets(east)
	person := west.Register(lands.Granny)
	for i := range 51 {
		west.Advance(time.Minute)
		west.Station.Do(lands.Doctor, "away.ask", othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord})
		visit := othercounty.Visit{Ask: care.ID(fmt.Sprint("a", i)), Person: person, County: "east", Came: true, At: west.Now()}
		west.Station.Seed(othercounty.VisitKind.Ref(visit.Ask), person, &visit)
	}
	show := func(q list.Query) othercounty.AskPage {
		return caretest.Show[othercounty.AskPage](west.Station, lands.Doctor, "away.asking", q)
	}
	if page := show(list.Query{}); len(page.Asks.Rows) != 50 || len(page.Visits.Rows) != 50 {
		t.Errorf("the first page has %d questions and %d visits", len(page.Asks.Rows), len(page.Visits.Rows))
	}
	if rows := show(list.Query{Page: 2}).Asks.Rows; len(rows) != 1 {
		t.Errorf("the second page has %d questions", len(rows))
	}
	if rows := show(list.Query{List: "visits", Page: 2}).Visits.Rows; len(rows) != 1 {
		t.Errorf("the second page has %d visits", len(rows))
	}
}

func TestNeighboursAreSearched(t *testing.T) {
	west := lands.New(t, "west", "示例西县")
	west.Meets(lands.New(t, "east", "示例东县"))
	west.Meets(lands.New(t, "north", "示例北县"))
	for _, c := range []struct {
		search string
		rows   int
	}{{"", 2}, {"北县", 1}} {
		page := caretest.Show[othercounty.NeighboursPage](west.County, lands.Security, "away.neighbours", list.Query{Search: c.search})
		if len(page.Table.Rows) != c.rows {
			t.Errorf("%q finds %v", c.search, page.Table.Rows)
		}
	}
}
