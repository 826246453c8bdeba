package store

import (
	"strings"
	"testing"
)

func TestWritesStopAtTheFloorOnceTheBallastIsGone(t *testing.T) {
	const mb = 1 << 20
	for name, c := range map[string]struct {
		small                bool
		free, total, ballast uint64
		full                 bool
	}{
		"a node with room":           {false, 300 * mb, 1 << 40, 0, false},
		"a node at its floor":        {false, 200 * mb, 1 << 40, 0, true},
		"a node on a tiny disk":      {false, 30 * mb, 1000 * mb, 0, false},
		"a station with its ballast": {true, 0, 64 << 30, 64 * mb, false},
		"a station without":          {true, 15 * mb, 64 << 30, 0, true},
	} {
		measure := func(string) (uint64, uint64, error) { return c.free, c.total, nil }
		err := checkFloorBy(measure, &CoreOptions{Dir: "records", Small: c.small}, func() { c.free += c.ballast })
		if (err != nil) != c.full || c.full && !strings.Contains(err.Error(), "disk full") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
