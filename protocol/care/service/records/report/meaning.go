package report

import (
	_ "embed"
	"slices"
	"strings"
	"unicode"
)

//go:embed meanings.txt
var meaningTable string

// Meaning says in one sentence what the item measures (zh-CN), or is empty. Every word of the name must belong to one
// row: 血红蛋白(HGB) is haemoglobin, and 血红蛋白(A2) is not. An abbreviation alone is ambiguous.
func (l Line) Meaning() string {
	if !strings.ContainsFunc(l.Name, func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
		return ""
	}
	words := strings.FieldsFunc(strings.ToLower(l.Name), func(r rune) bool { return strings.ContainsRune(" ()（）*★", r) })
	for row := range strings.Lines(meaningTable) {
		names, sentence, _ := strings.Cut(row, "|")
		known := strings.Fields(strings.ToLower(names))
		if !slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(known, word) }) {
			return strings.TrimSpace(sentence)
		}
	}
	return ""
}

// HasMeanings reports whether any item is explained.
func (s Sheet) HasMeanings() bool {
	return slices.ContainsFunc(s.Lines, func(l Line) bool { return l.Meaning() != "" })
}
