package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheckRefusesSettingsWithoutEffect(t *testing.T) {
	const config = `{"papers": "papers.json", "dir": "data",
		"kiosk": "127.0.0.1:8081", "desk": "127.0.0.1:8082", "ops": "127.0.0.1:8083", %s}`
	path := filepath.Join(t.TempDir(), "station.json")
	for more, want := range map[string]string{
		`"gm": {"listen": ":4223"}`:                   ":2: gm: has no effect without gm.port",
		`"screenWidthMM": 398`:                        ":2: screenWidthMM: has no effect without screenWidthPx",
		`"screenWidthMM": 398, "screenWidthPx": 1080`: "<nil>",
	} {
		if err := os.WriteFile(path, fmt.Appendf(nil, config, more), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := check(path); !strings.HasSuffix(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", more, err, want)
		}
	}
}
