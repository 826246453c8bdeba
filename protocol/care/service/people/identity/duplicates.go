package identity

import (
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
)

const maxYearError = 2 // of a remembered year of birth; 虚岁 is up to two years ahead

// duplicates finds the records that may be of the same person as p, including p's own.
func duplicates(r protocol.Reader, p *care.Person) (out []care.Found[care.Person], err error) {
	key := pinyin.Normal(p.Name)
	var queries []protocol.Query
	for _, form := range slices.Compact([]string{key, normal.ToPrivateUse(key), nameSound(p.Name)}) {
		queries = append(queries, care.ResidentsByKeys.Where(form))
	}
	queries = append(queries, care.ResidentsByPhone.Where(p.Phone), care.ResidentsByHousehold.Where(p.Household))
	for _, q := range queries {
		if q.Match[0] == "" {
			continue
		}
		found, err := care.All(r, care.ResidentKind, q)
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			listed := slices.ContainsFunc(out, func(o care.Found[care.Person]) bool { return o.Ref == f.Ref })
			if !listed && mayBeSame(p, &f.Value) {
				out = append(out, f)
			}
		}
	}
	return out, nil
}

func sameNameAndBirth(p, q *care.Person) bool {
	return name(p.Name) == name(q.Name) && p.KnownBirth() == q.KnownBirth()
}

// mayBeSame allows for a miswritten name, a lunar or estimated birth date, and a baby registered before it had a name.
func mayBeSame(p, q *care.Person) bool {
	if sameNameAndBirth(p, q) {
		return true
	}
	if p.Document.Number != "" && p.Document.Type == q.Document.Type || len(p.Birth) < 4 || len(q.Birth) < 4 {
		return false
	}
	a, b := nameLetters(p.Name), nameLetters(q.Name)
	pYear, _ := strconv.Atoi(p.Birth[:4])
	qYear, _ := strconv.Atoi(q.Birth[:4])
	near := max(pYear-qYear, qYear-pYear) <= maxYearError
	estimated := p.BirthEstimated() || q.BirthEstimated()
	sameBirth := strings.HasPrefix(p.Birth, q.KnownBirth()) || strings.HasPrefix(q.Birth, p.KnownBirth())
	together := p.Phone != "" && p.Phone == q.Phone ||
		p.Household != "" && p.Home == q.Home && normal.Text(p.Household) == normal.Text(q.Household)
	switch {
	case slices.Equal(a, b):
		return pYear == qYear || together || near && (estimated || p.Birth[4:] == q.Birth[4:])
	case nameSound(p.Name) == nameSound(q.Name):
		return sameBirth || near && together
	}
	return together && sameBirth && (oneEditApart(a, b) || !estimated && p.Sex == q.Sex)
}

func nameLetters(name string) []rune {
	return []rune(strings.Join(care.NameParts(clinical.FoldText(name)), ""))
}

// nameSound is the likeliest pinyin of a name, as the index holds it.
func nameSound(name string) string {
	for _, key := range pinyin.Keys(name) {
		if key != "" && key[0] <= 'z' {
			return pinyin.Normal(key)
		}
	}
	return name
}

// oneEditApart reports whether at most one character was changed, added or left out.
func oneEditApart(a, b []rune) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return len(a) <= 1 && len(b) <= 1
}

// askIfSame refuses a likely duplicate until the doctor confirms that it is another person. Nobody can be asked during
// an import, so there only an exact match is refused, and review says that a task is needed.
func (in Registration) askIfSame(r protocol.Reader, p *care.Person) (review bool, err error) {
	if in.Another {
		return false, nil
	}
	found, err := duplicates(r, p)
	switch {
	case err != nil || len(found) == 0:
		return false, err
	case slices.ContainsFunc(found, func(f care.Found[care.Person]) bool { return sameNameAndBirth(p, &f.Value) }):
		return false, protocol.Refuse("same-person", "已经有一位同名、同一天出生的居民。是同一个人就打开原来的资料；确实是另一个人，请勾选后再登记").
			OnField("another")
	case in.Listed:
		return true, nil
	}
	return false, protocol.Refuse("same-person", "已经有一位资料相近的居民。是同一个人就打开原来的资料；确实是另一个人，请勾选后再登记").
		OnField("another")
}
