package bodyweight

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestDoubt(t *testing.T) {
	now := time.Date(2030, 3, 4, 10, 0, 0, 0, care.Zone)
	for _, c := range []struct {
		name     string
		months   int // of age; negative: unknown
		kg, last float64
		daysAgo  int
		want     string // part of the question; empty: none
	}{
		{"a child's usual weight", 72, 20, 0, 0, ""},
		{"the same in jin", 72, 40, 0, 0, "如果称的是斤，请改填 20"},
		{"an adult's weight", 72, 120, 0, 0, "13.4 至 33.4 kg，请核对"},
		{"a lost digit", 72, 2, 0, 0, "请核对"},
		{"twice this morning's", 72, 40, 20, 0, "是 20 kg，这次约是两倍。如果称的是斤，请改填 20"},
		{"in jin, yet usual for the age", 120, 56, 27, 60, "请改填 28"},
		{"half the last", 120, 28, 56, 1, "相差较大"},
		{"heavy, as last time", 72, 41, 40, 60, ""},
		{"heavy, as two years ago", 72, 41, 33, 730, "这个年龄"},
		{"an infant who has doubled", 5, 7, 3.3, 150, ""},
		{"a newborn in jin", 0, 6.6, 0, 0, "请改填 3.3"},
		{"an adult", 600, 85, 0, 0, ""},
		{"an adult in jin", 600, 120, 0, 0, "请改填 60"},
		{"a light adult in jin, years later", 900, 90, 46, 2000, "请改填 45"},
		{"a slip of one digit", 600, 85, 65, 30, "相差较大"},
		{"the same gain in a year", 600, 85, 65, 365, ""},
		{"an unknown age", -1, 20, 0, 0, ""},
		{"an unknown age, in jin", -1, 130, 0, 0, "请改填 65"},
	} {
		birth, got := "", ""
		if c.months >= 0 {
			birth = now.AddDate(0, -c.months, 0).Format(time.DateOnly)
		}
		var last chart.Measurement
		if c.last > 0 {
			last = chart.Measurement{Value: c.last, Source: care.FactSource{At: now.AddDate(0, 0, -c.daysAgo)}}
		}
		if doubt := Doubt(c.kg, now, birth, last); doubt != nil {
			got = fmt.Sprintf(doubt.Words, doubt.Args...)
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: asks %q, want %q", c.name, got, c.want)
		}
	}
}
