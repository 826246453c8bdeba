package cluster

import (
	"slices"
	"strings"
	"testing"
)

func TestBlobRefsAreQuotedDigests(t *testing.T) {
	a, b := strings.Repeat("0a", 32), strings.Repeat("9f", 32)
	for value, want := range map[string][]string{
		`{"photos":["` + a + `","` + b + `"]}`: {a, b},
		`{"note":"5\" \\","` + a + `":1}`:      {a},
		`"` + a + `0"`:                         nil,
		`"` + a[1:] + `"`:                      nil,
		`"` + strings.ToUpper(a) + `"`:         nil,
		`"` + a[1:] + `g"`:                     nil,
		`"` + a:                                nil,
		a + `"`:                                nil,
		``:                                     nil,
	} {
		if got := slices.Collect(blobRefs([]byte(value))); !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", value, got, want)
		}
	}
}
