package bulkimport

import (
	_ "embed"
	"maps"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
)

//go:embed wordings.txt
var wordingsText string

// wordings maps a group and a wording to what it stands for.
var wordings = sync.OnceValue(func() map[string]map[string]string {
	groups := map[string]map[string]string{}
	for line := range strings.Lines(wordingsText) {
		words := strings.Fields(line)
		if len(words) < 3 || words[0] == "#" {
			continue
		}
		if groups[words[0]] == nil {
			groups[words[0]] = map[string]string{}
		}
		for _, word := range words[2:] {
			groups[words[0]][word] = words[1]
		}
	}
	return groups
})

var folder = sync.OnceValue(func() *strings.Replacer {
	pairs := []string{" ", ""}
	for from, to := range wordings()["fold"] {
		pairs = append(pairs, from, to)
	}
	return strings.NewReplacer(pairs...)
})

func fold(text string) string {
	text = folder().Replace(strings.ToLower(normal.Text(text)))
	if strings.ContainsAny(text, "0123456789") { // the dot may be a decimal point
		return text
	}
	return strings.ReplaceAll(text, ".", "")
}

// code finds the code for a label, a usual wording or the code itself.
func (c *Column) code(text string) (string, bool) {
	if code, ok := c.Words[text]; ok {
		return code, true
	}
	text = fold(text)
	for _, words := range []map[string]string{c.Words, wordings()[c.Field]} {
		for word, code := range words {
			if text == code || text == fold(word) {
				return code, true
			}
		}
	}
	return "", false
}

// NoCode stands in wordings.txt for a word that is accepted, and not stored.
const NoCode = "-"

// word is a label of a code.
func (c *Column) word(code string) string {
	for _, word := range sorting.Sorted(maps.Keys(c.Words)) {
		if c.Words[word] == code {
			return word
		}
	}
	return code
}

// codes reads a coded cell.
func (c *Column) codes(text string) (out []string, err error) {
	parts := []string{text}
	if c.Many {
		parts = strings.FieldsFunc(normal.Text(text), func(r rune) bool { return strings.ContainsRune("、,;/", r) })
	}
	for _, part := range parts {
		code, ok := c.code(part)
		if !ok && c.Lenient {
			return []string{NoCode}, nil
		}
		if !ok {
			allowed := strings.Join(sorting.Sorted(maps.Keys(c.Words)), "、")
			return nil, protocol.Refuse("cell-unknown", "没有这种%s。请选择%s的一种写法：%s", c.Head, c.Head, allowed).OnField(c.Field)
		}
		if !slices.Contains(out, code) {
			out = append(out, code)
		}
	}
	return out, nil
}
