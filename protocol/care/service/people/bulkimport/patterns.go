package bulkimport

import (
	_ "embed"
	"regexp"
	"strings"
)

//go:embed patterns.txt
var patternTable string

func pattern(name string) *regexp.Regexp {
	_, rest, _ := strings.Cut(patternTable, "\n"+name+" ")
	expression, _, _ := strings.Cut(rest, "\n")
	return regexp.MustCompile(expression)
}
