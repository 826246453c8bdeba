package example

import (
	"io/fs"
	"path"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestTheGuideQuotesThisPackage(t *testing.T) {
	root, dir := caretest.Repository(t)
	read := func(name string) string {
		text, err := fs.ReadFile(root, name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	var source string
	for _, name := range []string{"immunization.go", "observation.go", "views.go", "example_test.go", "fields.txt"} {
		source += read(path.Join(dir, name))
	}
	quotes := regexp.MustCompile("(?s)```(?:go|text)\n(.*?)```").FindAllStringSubmatch(read("docs/development/adding-a-service.md"), -1)
	if len(quotes) == 0 {
		t.Fatal("the guide quotes nothing")
	}
	for _, quote := range quotes {
		if !strings.Contains(source, quote[1]) {
			t.Errorf("docs/development/adding-a-service.md quotes what the example does not have:\n%s", quote[1])
		}
	}
}
