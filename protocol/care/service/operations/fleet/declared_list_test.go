package fleet

import (
	"testing"
	"time"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/release"
)

func TestPastReleasesAreListedAndSearched(t *testing.T) {
	f := newTrial(t, 2)
	for _, version := range []release.Version{"1.6.0", "1.7.0"} {
		f.world.Advance(time.Hour)
		f.approve(version)
	}
	if rows := caretest.Show[WhoPage](f.county, supervisor, "fleet.who", nil).Releases.Rows; len(rows) < 2 {
		t.Errorf("the past releases are %v", rows)
	}
	page := caretest.Show[WhoPage](f.county, supervisor, "fleet.who", list.Query{List: "releases", Search: "1.6.0"})
	if len(page.Releases.Rows) != 1 || len(page.Stations.Rows) < 2 {
		t.Errorf("a search leaves %d releases and %d stations", len(page.Releases.Rows), len(page.Stations.Rows))
	}
}
