package main

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

func TestRestoreChecksItsHeadAndPaper(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	must(err)
	head, file := proof.Head{Log: "county", Size: 7}, filepath.Join(t.TempDir(), "head.json")
	must(head.Sign(key, rand.Reader))
	var text strings.Builder
	must(put(&text, "", head))
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text.String())
	must(err)
	for _, content := range []string{"\ufeff" + text.String(), wide} {
		must(os.WriteFile(file, []byte(content), 0o600))
		if _, got, err := begun("", file, key.Public()); err != nil || got.Size != 7 {
			t.Errorf("saved on Windows: %+v, %v", got, err)
		}
	}
	for size, want := range map[string]string{"null": "--head", `"7"`: "/size"} {
		must(os.WriteFile(file, []byte(strings.Replace(text.String(), ": 7", ": "+size, 1)), 0o600))
		if _, _, err := begun("", file, key.Public()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("size %s: %v", size, err)
		}
	}
	if _, _, err := begun(file, "", key.Public()); err == nil || !strings.Contains(err.Error(), "--paper") {
		t.Errorf("a head given as the paper: %v", err)
	}
}
