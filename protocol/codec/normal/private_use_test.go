package normal

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestPrivateUseCodesAgreeWithOtherDecoders(t *testing.T) {
	raw, err := os.ReadFile("testdata/gbk-private-use.txt")
	if err != nil {
		t.Fatal(err)
	}
	want := map[rune]rune{}
	for line := range strings.Lines(string(raw)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var bytes, private, standard rune
		if _, err := fmt.Sscanf(line, "%X %X %X", &bytes, &private, &standard); err != nil {
			t.Fatal(err)
		}
		want[private] = standard
	}
	for code := rune(0xE000); code <= 0xF8FF; code++ {
		standard, listed := want[code]
		if !listed {
			standard = code
		}
		if got := FromPrivateUse("马" + string(code)); got != "马"+string(standard) {
			t.Errorf("%U becomes %+q, want %U", code, got, standard)
		}
		if got := ToPrivateUse(string(standard)); got != string(code) {
			t.Errorf("%U was stored as %+q, want %U", standard, got, code)
		}
	}
}
