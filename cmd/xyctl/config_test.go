package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestHTTPSAddressOnLoopbackGivesAWarning(t *testing.T) {
	for _, c := range []struct {
		listen, address string
		warns           bool
	}{
		{"127.0.0.1:9710", "https://127.0.0.1:9710", true},
		{"[::1]:9710", "https://fhir.county.example", true},
		{":443", "https://localhost", true},
		{"127.0.0.1:9710", "http://127.0.0.1:9710", false},
		{"0.0.0.0:7443", "https://localhost.county.example:7443", false},
		{"", "", false},
	} {
		path := filepath.Join(t.TempDir(), "settings.json")
		settings := fmt.Sprintf(`{"tv": {}, "fhir": {"listen": %q, "address": %q, "rate": 5}}`, c.listen, c.address)
		if err := os.WriteFile(path, []byte(settings), 0o600); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		warnOfPlainFHIR(&out, path)
		if strings.Contains(out.String(), "plain HTTP") != c.warns {
			t.Errorf("%+v: %q", c, &out)
		}
	}
}
