package quote

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care/billing"
)

func TestPick(t *testing.T) {
	words := func(lots []billing.SoldLot) string {
		var out []string
		for _, l := range lots {
			out = append(out, fmt.Sprintf("%s:%d+%d", l.Batch, l.Packs, l.Pieces))
		}
		return strings.Join(out, " ")
	}
	for name, c := range map[string]struct {
		a, b, want  [2]int // packs and pieces, ten to a pack
		taken, left string
		short       bool
	}{
		"earliest first":          {a: [2]int{1, 0}, b: [2]int{3, 0}, want: [2]int{2, 0}, taken: "A:1+0 B:1+0", left: "A:0+0 B:2+0"},
		"loose before opening":    {a: [2]int{1, 0}, b: [2]int{0, 4}, want: [2]int{0, 6}, taken: "A:0+2 B:0+4", left: "A:0+8 B:0+0"},
		"sealed before making up": {a: [2]int{0, 12}, b: [2]int{1, 0}, want: [2]int{1, 0}, taken: "B:1+0", left: "A:0+12 B:0+0"},
		"a pack of one batch":     {a: [2]int{0, 4}, b: [2]int{0, 12}, want: [2]int{1, 0}, taken: "B:1+0", left: "A:0+4 B:0+2"},
		"a pack of two batches":   {a: [2]int{0, 4}, b: [2]int{0, 7}, want: [2]int{1, 0}, taken: "A:0+4 B:0+6", left: "A:0+0 B:0+1"},
		"an overdrawn lot":        {a: [2]int{-1, 0}, b: [2]int{1, 0}, want: [2]int{0, 3}, taken: "B:0+3", left: "A:-1+0 B:0+7"},
		"too little":              {a: [2]int{0, 4}, b: [2]int{0, 5}, want: [2]int{1, 0}, short: true},
	} {
		a := billing.SoldLot{Batch: "A", Packs: c.a[0], Pieces: c.a[1]}
		b := billing.SoldLot{Batch: "B", Packs: c.b[0], Pieces: c.b[1]}
		taken, enough := Pick([]*billing.SoldLot{&a, &b}, 10, c.want[0], c.want[1])
		if enough == c.short {
			t.Errorf("%s: enough is %v", name, enough)
		}
		if left := words([]billing.SoldLot{a, b}); enough && (words(taken) != c.taken || left != c.left) {
			t.Errorf("%s: takes %s and leaves %s, want %s and %s", name, words(taken), left, c.taken, c.left)
		}
	}
}
