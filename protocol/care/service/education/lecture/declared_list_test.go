package lecture

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

func TestTheLibraryAndTheScoresAreSearched(t *testing.T) {
	h, walking := newHall(t), saltForm()
	walking.Title = "多走路"
	id := h.approve(h.draft(walking, 100))
	for _, view := range []protocol.ActionName{"lecture.library", "lecture.dashboard"} {
		equal(t, string(view), len(caretest.Show[screen.Table](h.county, reviewer, view, nil).Rows), 2)
		found := caretest.Show[screen.Table](h.county, reviewer, view, list.Query{Search: "走路"}).Rows
		if len(found) != 1 || found[0].Cells[0].Href != pathOf("draft", id) {
			t.Errorf("%s finds %v", view, found)
		}
	}
}
