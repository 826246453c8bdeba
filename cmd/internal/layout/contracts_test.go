package layout

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// captures returns the distinct values of a pattern's first group in the files of a glob, without test files.
func captures(t *testing.T, glob, pattern string) (found []string) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(root(t), glob))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(string(text), -1) {
			found = append(found, match[1])
		}
	}
	if len(found) == 0 {
		t.Fatalf("nothing in %s matches %s", glob, pattern)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// This compares names only. ".ci/run contracts" validates the contracts, and real traffic against them.
func TestContractsListEveryRoute(t *testing.T) {
	for name, c := range map[string]struct{ source, inSource, contract, inContract string }{
		"data routes": { // a route of another method keeps it in its name, and so differs
			"cloud/connect/regulator/*.go", `\.Handle(?:Func)?\("?(?:GET )?(.+?)(?:\{\$\})?"?,`,
			"data.openapi.yaml", `^  (/\S*):\n    get:`,
		},
		"data classes": {
			"protocol/care/export_regulator.go", `\{"([\w-]+)", "`,
			"data.openapi.yaml", `^ +- ([\w-]+)$`,
		},
		"bridge operations": {
			"cloud/connect/payment/bridge/*.go", `\.call\(\w+, "?([^",]+)`,
			"payment-bridge.openapi.yaml", `^  /(\S*):\n    post:`,
		},
		"channel routes": {
			"cloud/channel/*.go", `(?:Path: |"POST "\+Prefix\+)"([^"]+)"`,
			"channel.openapi.yaml", `^  /api/v1/(\S*):$`,
		},
		"MQTT topics": {
			"edge/intake/schema.json", `"(xiangyi/v1/[^,]+),`,
			"devices.asyncapi.yaml", `address: (\S+)`,
		},
	} {
		want, got := captures(t, c.source, c.inSource), captures(t, "docs/contracts/"+c.contract, c.inContract)
		if !slices.Equal(got, want) {
			t.Errorf("%s: %s has %q, but %s has %q", name, c.contract, got, c.source, want)
		}
	}
}
