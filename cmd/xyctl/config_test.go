package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSettingsWithHTTPSOnLoopbackGiveAWarning(t *testing.T) {
	for scheme, warns := range map[string]bool{"https": true, "http": false} {
		path := filepath.Join(t.TempDir(), "settings.json")
		settings := `{"tv": {}, "fhir": {"listen": "127.0.0.1:9710", "address": "` + scheme + `://127.0.0.1:9710", "rate": 5}}`
		if err := os.WriteFile(path, []byte(settings), 0o600); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		warnOfPlainFHIR(&out, path)
		if strings.Contains(out.String(), "plain HTTP") != warns {
			t.Errorf("%s: %q", scheme, &out)
		}
	}
}
