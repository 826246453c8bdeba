package clinical

import (
	_ "embed"
	"strings"
	"sync"
	"unicode"

	"xiangyi/protocol/codec/normal"
)

//go:embed data/text_traditional.txt
var textTraditionalTable string

var textSimplified = sync.OnceValue(func() map[rune]rune {
	out := map[rune]rune{'’': '\'', '−': '-', '–': '-', '—': '-'}
	for _, row := range dataRows(textTraditionalTable, 1) {
		for _, pair := range strings.Fields(row[0]) {
			r := []rune(pair)
			out[r[0]] = r[1]
		}
	}
	return out
})

// FoldText returns the form in which text is matched: simplified, half-width, lower case, without invisible
// characters. Line breaks stay. It is not for display.
func FoldText(text string) string {
	simplified := textSimplified()
	return strings.Map(func(r rune) rune {
		switch {
		case r >= '！' && r <= '～':
			r += '!' - '！'
		case r != '\n' && unicode.IsSpace(r):
			return ' '
		case r <= unicode.MaxASCII:
		case simplified[r] != 0:
			return simplified[r]
		case unicode.Is(unicode.Cf, r):
			return -1
		}
		return unicode.ToLower(r)
	}, normal.FromPrivateUse(text))
}
