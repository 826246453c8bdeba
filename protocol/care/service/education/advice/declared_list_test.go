package advice

import (
	"slices"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

func TestTheLibraryIsPagedAndSearched(t *testing.T) {
	w := newWorld(t)
	show := func(q list.Query) screen.Table {
		return caretest.Show[screen.Table](w.County(), author, "advice.library", q)
	}
	if all := show(list.Query{}); len(all.Rows) != 50 || all.Pager.Next == "" {
		t.Errorf("the first page has %d articles, and leads to %q", len(all.Rows), all.Pager.Next)
	}
	found := show(list.Query{Search: "感冒"}).Rows
	if !slices.ContainsFunc(found, func(r screen.Row) bool { return r.Cells[0].Href == "/advice/manage/cold" }) {
		t.Errorf("a search finds %v", found)
	}
}
