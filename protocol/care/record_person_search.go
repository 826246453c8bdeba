package care

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/codec/surname"
)

// NameKey is what somebody typed as the index "keys" of residents and staff knows it, which finds by beginnings. It is
// empty for fewer digits than the last four of a telephone, which stand there too: they would find everybody.
func NameKey(typed string) string {
	key := pinyin.Normal(typed)
	if len(key) < 4 && strings.Trim(key, "0123456789") == "" {
		return ""
	}
	return key
}

// PeopleQueries is the ways to find residents by what somebody typed, the likeliest first: name, household, telephone, the last
// four of document or telephone, and the given name alone, by which a village calls people. Each is an index; nothing is scanned.
func PeopleQueries(typed string) []protocol.Query {
	raw := strings.TrimSpace(typed)
	typed = normal.Text(typed)
	if len(typed) < 2 { // one letter would list a fifth of the village
		return nil
	}
	var out []protocol.Query
	if p, err := normal.Phone(typed); err == nil && p.Mobile {
		out = append(out, ResidentsByPhone.Where(p.Digits))
	}
	upper := strings.ToUpper(typed)
	if strings.ContainsAny(typed, "0123456789") {
		// Older records hold the number as it was typed.
		forms := []string{typed, strings.ToLower(typed), upper, fullWidth(typed), fullWidth(upper), raw}
		for i, form := range forms {
			if !slices.Contains(forms[:i], form) {
				out = append(out, ResidentsByHousehold.Where(form))
			}
		}
		if len(typed) == 4 {
			out = append(out, ResidentsByLast4.Where(upper))
		}
	}
	if key := NameKey(typed); key != "" {
		for _, form := range slices.Compact([]string{key, normal.ToPrivateUse(key)}) {
			out = append(out, ResidentsByKeys.Where(form), ResidentsByGiven.Where(form))
		}
	}
	return out
}

func fullWidth(text string) string {
	return strings.Map(func(r rune) rune {
		if r >= '!' && r <= '~' {
			return r - '!' + '！'
		}
		return r
	}, text)
}

// FirstPeople finds the first n whom one of PeopleQueries finds. While the index of given names is being built, that
// one finds nobody, and the others go on.
func FirstPeople(r protocol.Reader, q protocol.Query, n int) (found []Found[Person], more bool, err error) {
	found, more, err = First(r, ResidentKind, q, n)
	if q.Index == ResidentsByGiven.Index && errors.Is(err, protocol.ErrNoIndex) {
		return nil, false, nil
	}
	return found, more, err
}

// Namesake is somebody whom a person may mean, with what tells people of one name apart.
type Namesake struct {
	ID   ID
	Name string
	Note string // year of birth and the last four of the document
}

// People finds up to so many residents by what somebody typed, who may then be chosen on the page.
func People(l *Look, typed string, most int) (out []Namesake, err error) {
	seen := map[ID]bool{}
	var all []Found[Person]
	for _, q := range PeopleQueries(typed) {
		found, _, err := FirstPeople(l, q, most) // another letter narrows the list
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	more, err := PeopleByNumberOrScript(l, typed)
	if err != nil {
		return nil, err
	}
	for _, f := range append(all, more...) {
		if seen[f.Ref.ID] || len(out) == most {
			continue
		}
		seen[f.Ref.ID] = true
		note := Born(f.Value.Birth, l.Now())
		if f.Value.Last4 != "" {
			note += " · **" + f.Value.Last4
		}
		out = append(out, Namesake{f.Ref.ID, f.Value.Name, note})
		l.Offers(f.Ref.ID)
	}
	return out, nil
}

// maxHomophones bounds how many names of one sound are compared.
const maxHomophones = 100

// PeopleByNumberOrScript finds whom PeopleQueries cannot: the holders of a whole document number of any type, the
// patients of a 病历号, and names that are written in the other of simplified and traditional characters. Those are
// found by their sound.
func PeopleByNumberOrScript(r protocol.Reader, typed string) (out []Found[Person], err error) {
	if strings.ContainsAny(normal.Text(typed), "0123456789") {
		if out, err = patientsNumbered(r, typed); err != nil {
			return nil, err
		}
		holders, err := holdersOf(r, typed)
		return append(out, holders...), err
	}
	name, keys := FoldName(typed), pinyin.Keys(typed)
	if !strings.ContainsFunc(name, surname.IsHan) || len(keys) < 2 || len([]rune(name)) < 2 {
		return nil, nil
	}
	for _, index := range []protocol.Query{ResidentsByKeys, ResidentsByGiven} {
		sound := pinyin.Normal(keys[1])
		// A fallback: a common syllable would read much of the county.
		found, _, err := FirstPeople(r, index.Where(sound), maxHomophones)
		if err != nil {
			return nil, err
		}
		out = append(out, slices.DeleteFunc(found, func(f Found[Person]) bool {
			return !strings.Contains(FoldName(f.Value.Name), name)
		})...)
	}
	return out, nil
}

// FoldName is a name for comparing: script, case, width, spaces and the point inside a name do not count.
func FoldName(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPunct(r) || unicode.IsSpace(r) || r == '∙' {
			return -1
		}
		return r
	}, clinical.FoldText(name))
}
