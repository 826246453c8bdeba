package pacs

import (
	"slices"
	"strings"
	"unicode"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
)

// patient is the resident in whose record the report is filed.
type patient struct {
	care.Person
	id       care.ID
	linked   []care.ID // the hospital may have been given any of them
	localIDs []string  // the hospital's numbers, from the report
}

// owns reports whether a study is the patient's: an identifier matches and nothing contradicts it. A hospital has
// several series of numbers, so one of those counts only together with the name or the birth date.
func (p *patient) owns(study dataset) bool {
	var unique, local bool
	for _, id := range study.patientIDs() {
		number, err := idnumber.Parse(id)
		switch {
		case id == string(p.id), slices.Contains(p.linked, care.ID(id)):
			unique = true
		case id == p.Document.Number, err == nil && string(number) == p.Document.Number:
			unique = true
		case err == nil:
			return false
		case slices.Contains(p.localIDs, id):
			local = true
		}
	}
	names, birth := study.texts(tagPatientName), study.text(tagBirthDate)
	if p.Birth == "" || p.BirthEstimate != "" {
		birth = ""
	}
	switch sex := study.text(tagSex); {
	case sex == "M" && p.Sex == "2", sex == "F" && p.Sex == "1":
		return false
	case birth != "" && birth != strings.ReplaceAll(p.Birth, "-", ""):
		return false
	case slices.ContainsFunc(names, func(name string) bool { return !p.isCalled(name) && !p.isCalled(asGBK(name)) }):
		return false
	}
	return unique || local && (birth != "" || len(names) > 0)
}

// isCalled compares a DICOM name, in characters or pinyin, with the family name first or last.
func (p *patient) isCalled(name string) bool {
	words := func(s string) []string {
		s = strings.ToLower(normal.FromPrivateUse(s))
		return strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) })
	}
	umlaut := strings.NewReplacer("lyu", "lu", "nyu", "nu", "ü", "u", "v", "u")
	joined := func(parts []string) string { return umlaut.Replace(strings.Join(parts, "")) }
	parts := words(name)
	for _, own := range append(pinyin.Keys(p.Name), p.Name) {
		for i := range parts {
			if joined(slices.Concat(parts[i:], parts[:i])) == joined(words(own)) {
				return true
			}
		}
	}
	return false
}

// asGBK undoes an archive's reading of GBK bytes as Latin-1, which happens to files that name no character set.
func asGBK(name string) string {
	var raw []byte
	for _, r := range name {
		if r > unicode.MaxLatin1 {
			return name
		}
		raw = append(raw, byte(r))
	}
	if text, bad := gb18030.Decode(raw); bad == 0 {
		return text
	}
	return name
}
