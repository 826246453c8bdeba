package web

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"xiangyi/protocol"
)

func TestPhotoRefusalsSayWhy(t *testing.T) {
	for name, want := range map[string]string{"11-progressive.jpg": "像素太多", "13-photo.heic": "不支持 HEIC"} {
		raw, err := os.ReadFile("../../codec/picture/testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		_, err = normalPhoto("photo", raw)
		if r, ok := protocol.AsRefusal(err); !ok || !strings.Contains(fmt.Sprintf(r.Words, r.Args...), want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
