package knowledge

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol/codec/pinyin"
)

const (
	// Lengths in characters of the words that are corrected. A shorter homophone is usually another word.
	minHomophone, maxHomophone = 3, 6
	// functionCharacters are never taken for mistakes: 退烧要多久 is not about 退烧药.
	functionCharacters = "要是的得地了有在再又也就都还会能和我你他她它这那吗嘛呢啊呀吧不没一已以为到像想时"
)

// accent merges sounds that many southern speakers do not distinguish.
var accent = strings.NewReplacer("zh", "z", "ch", "c", "sh", "s", "ng", "n")

func syllables(text string) (out []string) {
	for _, r := range text {
		out = append(out, accent.Replace(cmp.Or(pinyin.Syllable(r), string(r))))
	}
	return out
}

// wordsBySound indexes the synonyms and the articles' keywords by their toneless pinyin.
func wordsBySound(articles []*Article) map[string]string {
	var words []string
	for _, row := range dataRows("synonyms.txt") {
		words = append(words, strings.Fields(row[0]+" "+row[1])...)
	}
	for _, a := range articles {
		words = append(words, strings.Fields(strings.ReplaceAll(a.Keywords, "+", " "))...)
	}
	slices.Sort(words)
	out := map[string]string{}
	for _, word := range slices.Compact(words) {
		if n := utf8.RuneCountInString(word); minHomophone <= n && n <= maxHomophone {
			out[strings.Join(syllables(word), " ")] = word
		}
	}
	return out
}

// correctHomophones repairs what pinyin input and dictation get wrong: 布落芬 becomes 布洛芬.
func (x *Index) correctHomophones(text string) string {
	runes, sounds := []rune(text), syllables(text)
	for i := range runes {
		for end := min(i+maxHomophone, len(runes)); end >= i+minHomophone; end-- {
			if word := []rune(x.bySound[strings.Join(sounds[i:end], " ")]); len(word) == end-i && x.mistyped(runes, i, word) {
				copy(runes[i:], word)
				break
			}
		}
	}
	return string(runes)
}

// mistyped reports whether text has at least half of word's characters at start, and none of the others makes sense
// where it stands, by forming a pair that some article uses.
func (x *Index) mistyped(text []rune, start int, word []rune) bool {
	known := func(i int) bool { return i >= 0 && i+2 <= len(text) && x.term(string(text[i:i+2])).articles != nil }
	wrong := 0
	for n, r := range word {
		i := start + n
		if text[i] == r {
			continue
		}
		if strings.ContainsRune(functionCharacters, text[i]) || known(i-1) || known(i) {
			return false
		}
		wrong++
	}
	if wrong == 0 || 2*wrong > len(word) {
		return wrong == 0
	}
	// 性功能 sounds like 心功能, but is a term itself.
	typed := string(text[start : start+len(word)])
	return !slices.ContainsFunc(readTerms(typed), func(t term) bool { return t.end-t.start == len(typed) })
}
