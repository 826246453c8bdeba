package knowledge

import (
	"regexp"
	"unicode"
	"unicode/utf8"
)

const (
	ideograph   = `[\p{Han}\p{Hiragana}\p{Katakana}]`
	otherLetter = `[^\PL\p{Han}\p{Hiragana}\p{Katakana}]`
)

// tokenPattern matches a run of ideographs, or a word of another script. As in Unicode's word boundaries (UAX #29),
// 37.5 and don't are one word each.
var tokenPattern = regexp.MustCompile(`(` + ideograph + `+)|(?:\p{Nd}(?:[.,]\p{Nd})*|` +
	otherLetter + `(?:['’.]` + otherLetter + `)*)+`)

func beginsWithIdeograph(term string) bool {
	first, _ := utf8.DecodeRuneInString(term)
	return unicode.In(first, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// terms gives the characters and bigrams of Chinese, and the words of other scripts. It needs no dictionary.
func terms(text string) (out []string) {
	for _, match := range tokenPattern.FindAllStringSubmatch(text, -1) {
		if match[1] == "" {
			out = append(out, match[0])
			continue
		}
		run := []rune(match[1])
		for i := range run {
			out = append(out, string(run[i]))
			if i+1 < len(run) {
				out = append(out, string(run[i:i+2]))
			}
		}
	}
	return out
}
