// Package exampletest keeps the manual's XML examples equal to what the connectors send. cmd/internal/interop
// validates the same files against outside schemas.
package exampletest

import (
	"flag"
	"os"
	"regexp"
	"strings"
	"testing"
)

// Dir holds the examples, as seen from a connector's package.
const Dir = "../../../docs/examples/national/"

var (
	update  = flag.Bool("update", false, "rewrite the examples in the manual")
	digest  = regexp.MustCompile(`[0-9a-f]{32}`)
	payload = regexp.MustCompile(`PD94[\w+/=]{100,}`)
	between = regexp.MustCompile(`>\s*<`)
)

// Check compares a message with its example, apart from generated identifiers and embedded documents.
func Check(t *testing.T, name string, message []byte) {
	t.Helper()
	ids := map[string]string{}
	text := digest.ReplaceAllStringFunc(payload.ReplaceAllString(string(message), "PENsaW5pY2FsRG9jdW1lbnQvPg=="),
		func(id string) string {
			if ids[id] == "" {
				ids[id] = strings.Repeat(string(rune('a'+len(ids))), len(id))
			}
			return ids[id]
		})
	text, path := indent(text), Dir+name+".xml"
	if *update {
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, err := os.ReadFile(path); string(want) != text {
		t.Errorf("%s differs (%v); if intended, run with -update and validate it. Sent:\n%s", path, err, text)
	}
}

// indent puts each element on a line, or spreads it over several if that would be long.
func indent(text string) string {
	var open [][]string
	var lines []string
	for tag := range strings.SplitSeq(between.ReplaceAllString(strings.TrimSpace(text), ">\n<"), "\n") {
		switch {
		case strings.HasPrefix(tag, "</"):
			inner := lines
			lines, open = open[len(open)-1], open[:len(open)-1]
			if short := lines[len(lines)-1] + strings.Join(inner, "") + tag; len(short) <= 140 {
				lines[len(lines)-1] = short
				continue
			}
			for _, line := range inner {
				lines = append(lines, " "+line)
			}
			lines = append(lines, tag)
		case strings.HasSuffix(tag, "/>"), strings.HasSuffix(tag, "?>"), strings.Contains(tag, "</"):
			lines = append(lines, tag)
		default:
			open, lines = append(open, append(lines, tag)), nil
		}
	}
	return strings.Join(lines, "\n") + "\n"
}
