package fleet

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAMachinesRowSaysWhatRunsOutFirst(t *testing.T) {
	for _, c := range []struct {
		runway  *Runway
		text    string
		days    int
		problem bool
	}{
		{nil, "", 0, false},
		{&Runway{"inodes", 400}, "", 0, false},
		{&Runway{"disk", 36500}, "十年内够用", 0, false},
		{&Runway{"disk", 181}, "磁盘约", 181, false},
		{&Runway{"descriptors", 180}, "文件描述符", 180, true},
		{&Runway{"mappings", 0}, "内存映射数", 0, true},
	} {
		h := &Health{Runway: c.runway}
		row := healthRow(&Machine{Contact: Contact{Health: h}}, time.Time{})
		if !strings.Contains(row.Runway, c.text) || row.RunwayDays != c.days || row.RunwayCounted != strings.Contains(row.Runway, "%d") {
			t.Errorf("%+v: %q, %d", c.runway, row.Runway, row.RunwayDays)
		}
		if (row.Runway == "") != (c.text == "") {
			t.Errorf("%+v: forecast %q", c.runway, row.Runway)
		}
		if slices.Contains(h.Problems(), Capacity) != c.problem {
			t.Errorf("%+v: problems %v", c.runway, h.Problems())
		}
	}
}
