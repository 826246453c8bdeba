package identity

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
)

// Search is what somebody typed to find a person: name, pinyin or initials,
// household number, the last four of document or telephone, or a whole number.
// The group narrows it, and alone lists the group.
type Search struct {
	Q     string        `json:"q,omitzero"`
	Group string        `json:"group,omitzero"`
	Home  protocol.Site `json:"home,omitzero"`
	Page  int           `json:"page,omitzero"`
}

// A search that matches more people than this asks for more letters. Of a whole county's namesakes some more are looked at for
// those of one station or group.
const (
	mostFound  = 100
	mostLooked = 400
)

// tooShort: one letter would list a fifth of the village.
func (s Search) tooShort() bool {
	text := normal.Text(s.Q)
	if text == "" {
		return s.Group == "" && s.Home == ""
	}
	return len(text) < 2
}

// find looks people up, and says whether there may be more. Each way to search is an index.
// Who is called so by the given name alone stands behind those whose whole name begins so.
func find(r protocol.Reader, s Search) (out []care.Found[care.Person], many bool, err error) {
	var called []care.Found[care.Person]
	seen := map[care.ID]bool{}
	for _, q := range s.queries() {
		given := q.Index == care.ResidentsByGiven.Index
		if given && many {
			continue // more letters are asked for anyway
		}
		limit := mostFound
		if s.Group != "" || s.Home != "" && q.Index != care.ResidentsByHome.Index {
			limit = mostLooked
		}
		found, more, err := care.FirstPeople(r, q, limit)
		if err != nil {
			return nil, false, err
		}
		many = many || more
		for _, f := range found {
			switch {
			case !s.fits(&f.Value) || seen[f.Ref.ID]:
				continue
			case given:
				called = append(called, f)
			default:
				out = append(out, f)
			}
			seen[f.Ref.ID] = true
		}
	}
	more, err := care.PeopleByNumberOrScript(r, s.Q)
	if err != nil {
		return nil, false, err
	}
	for _, f := range more {
		if s.fits(&f.Value) && !seen[f.Ref.ID] {
			seen[f.Ref.ID], called = true, append(called, f)
		}
	}
	if len(out)+len(called) == 0 {
		if called, err = findUnindexed(r, s); err != nil {
			return nil, false, err
		}
	}
	if strings.TrimSpace(s.Q) != "" {
		sortByLikeness(r.Site(), out, s.Q)
		sortByLikeness(r.Site(), called, "")
	}
	return append(out, called...), many, nil
}

// sortByLikeness puts this station's people first, then surnames whose usual reading begins as the typed text does
// (p is 潘 before 冯, which can be read ping), then equal names together, the older one first.
func sortByLikeness(here protocol.Site, people []care.Found[care.Person], typed string) {
	typed = strings.ToLower(normal.Text(typed))
	rank := map[care.ID]int{}
	for _, f := range people {
		if f.Value.Home != here {
			rank[f.Ref.ID] += 2
		}
		keys := pinyin.Keys(f.Value.Name) // the characters, then their usual reading
		usual := len(keys) > 1 && strings.HasPrefix(typed, keys[1][:1])
		if !usual {
			rank[f.Ref.ID]++
		}
	}
	sorting.SortStableFunc(people, func(a, b care.Found[care.Person]) int {
		return cmp.Or(rank[a.Ref.ID]-rank[b.Ref.ID], cmp.Compare(a.Value.Name, b.Value.Name), cmp.Compare(a.Value.Birth, b.Value.Birth))
	})
}

func (s Search) fits(p *care.Person) bool {
	return (s.Group == "" || normal.Text(p.Group) == normal.Text(s.Group)) && (s.Home == "" || p.Home == s.Home)
}

func (s Search) queries() []protocol.Query {
	switch {
	case strings.TrimSpace(s.Q) != "":
		return care.PeopleQueries(s.Q)
	case s.Home != "":
		return []protocol.Query{care.ResidentsByHome.Where(string(s.Home)).NewestFirst()}
	case s.Group != "":
		return []protocol.Query{care.ResidentsByGroup.Where(normal.Text(s.Group)), care.ResidentsByGroup.Where(s.Group)}
	}
	return nil
}
