package care

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/codec/surname"
)

// NameParts splits a name that is written in parts: 买买提·艾力, Anna Li.
func NameParts(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return unicode.IsPunct(r) || unicode.IsSpace(r) || r == '∙' })
}

// Findable fills in what a person is found by: every way to read the name, the last
// four of document and telephone.
func Findable(p *Person) {
	p.Keys = pinyin.Index(p.Name)
	_, given := surname.Split(p.Name)
	if p.Given = nil; given != p.Name {
		p.Given = pinyin.Index(given)
	}
	for i, part := range NameParts(p.Name) {
		if i > 0 {
			p.Given = append(p.Given, pinyin.Index(part)...)
		}
	}
	p.Last4 = ""
	if number := strings.TrimRightFunc(p.Document.Number, surname.IsHan); len(number) >= 8 && utf8.ValidString(number[len(number)-4:]) {
		p.Last4 = number[len(number)-4:]
	}
	if n := len(p.Phone); n >= 8 {
		p.Keys = append(p.Keys, p.Phone[n-4:])
	}
}
