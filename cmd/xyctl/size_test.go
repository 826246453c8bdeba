package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/cmd/internal/programs"
	"xiangyi/protocol/host/pdf"
)

// xyctl imports the node and the station for their types. The linker drops their font, unless an initialiser refers to it.
func TestTheFontIsNotLinked(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the programs")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"station": true, "xyctl": false} {
		program, err := os.ReadFile(filepath.Join(bin, name))
		if err != nil {
			t.Fatal(err)
		}
		if got := bytes.Contains(program, pdf.Font()[:4096]); got != want {
			t.Errorf("%s holds the font: %t, want %t", name, got, want)
		}
	}
}
