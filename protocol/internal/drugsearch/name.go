package drugsearch

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
)

//go:embed words.txt
var wordTable string

// words has the table's words by their role, and formRows the row of each dosage form.
var words, formRows = func() (map[string][]string, map[string]int) {
	words, rows := map[string][]string{}, map[string]int{}
	for row, line := range strings.Split(wordTable, "\n") {
		role, list, _ := strings.Cut(line, " ")
		for word := range strings.FieldsSeq(list) {
			if words[role] = append(words[role], word); role == "form" {
				rows[word] = row
			}
		}
	}
	return words, rows
}()

var (
	variantPattern = regexp.MustCompile(`[(\[【][^)\]】]*[)\]】]|[ⅠⅡⅢ]|\b(?i:i{1,3})\b`)
	percentPattern = regexp.MustCompile(`[\d.]+ ?%`)
	numerals       = strings.NewReplacer("ⅰ", "i", "ⅱ", "ii", "ⅲ", "iii", "ⅳ", "iv", "ⅴ", "v", "ⅵ", "vi")
)

// name is a medicine's name, taken apart.
type name struct {
	stem      string   // 氯苯那敏 for 马来酸氯苯那敏片
	form      int      // a value of formRows; zero if the name states none
	percent   float64  // zero if unknown
	spellings []string // from the whole name down to the stem, each with and without the form

	qualifiers []string // a leading salt or ester, and variants such as (Ⅱ) or (30R)
}

func parseName(text string) (n name) {
	text = normal.Text(text)
	n.percent = concentration(percentPattern.FindString(text))
	text = percentPattern.ReplaceAllString(text, "")
	n.spellings = []string{fold(text)}
	for _, variant := range variantPattern.FindAllString(text, -1) {
		n.qualifiers = append(n.qualifiers, fold(variant))
	}
	base, form := cutForm(fold(variantPattern.ReplaceAllString(text, "")))
	n.form = formRows[form]
	shorten := func(stem string) { n.stem, n.spellings = stem, append(n.spellings, stem+form, stem) }
	shorten(base)
	if rest, found := strings.CutPrefix(base, words["powder"][0]); found && rest != "" {
		n.form = formRows[words["injection"][0]]
		shorten(rest)
	}
	for _, word := range words["carrier"] {
		rest, found := strings.CutSuffix(n.stem, word)
		if found && length(rest) > 2 && !slices.Contains(words["carrier"], rest) {
			shorten(rest)
		}
	}
	for _, word := range words["prefix"] {
		if rest, found := strings.CutPrefix(n.stem, word); found && sameSubstance(n.stem, rest, length(rest) > 2) {
			shorten(rest)
			n.qualifiers = append(n.qualifiers, word)
		}
	}
	for _, word := range words["suffix"] {
		if rest, found := strings.CutSuffix(n.stem, word); found && sameSubstance(n.stem, rest, false) {
			shorten(rest)
		}
	}
	return n
}

// cutForm takes the longest dosage form that leaves two characters.
func cutForm(text string) (rest, form string) {
	for at := range text {
		if length(text[:at]) >= 2 && formRows[text[at:]] > 0 {
			return text[:at], text[at:]
		}
	}
	return text, ""
}

func sameSubstance(a, b string, ifUnknown bool) bool {
	codes := clinical.Drugs().Lookup(a)
	if len(codes) == 0 {
		return ifUnknown
	}
	return slices.Equal(codes, clinical.Drugs().Lookup(b))
}

// concentration reads 5% or 250ml:12.5g as a percentage. It is zero for any other strength.
func concentration(strength string) float64 {
	amounts, _ := drugspec.Amounts(strength)
	first := map[string]float64{}
	for _, a := range slices.Backward(amounts) {
		first[a.Unit] = a.Value
	}
	if first["%"] > 0 || first["ml"] == 0 {
		return first["%"]
	}
	return first["mg"] / first["ml"] / 10
}

// fold keeps the letters and digits, in lower case.
func fold(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, numerals.Replace(strings.ToLower(normal.Text(text))))
}

func length(text string) int { return utf8.RuneCountInString(text) }

// spell gives a folded text in pinyin and in initials, with ü as u.
func spell(text string) (full, initials string) {
	for _, r := range text {
		syllable := pinyin.Syllable(r)
		for _, reading := range words["reading"] {
			if rest, found := strings.CutPrefix(reading, string(r)); found {
				syllable = rest
			}
		}
		if syllable == "" {
			full, initials = full+string(r), initials+string(r)
		} else {
			full, initials = full+syllable, initials+syllable[:1]
		}
	}
	return strings.ReplaceAll(full, "v", "u"), initials
}
