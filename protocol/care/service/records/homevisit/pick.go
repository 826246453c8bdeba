package homevisit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/sorting"
)

// MaxResidents is the size of a round.
const MaxResidents = 60

// maxListed keeps the page well below the daily limit on bulk access.
const maxListed = 150

type pickInput struct {
	Query   string    `json:"q,omitempty"`
	Chosen  []care.ID `json:"chosen,omitempty"`
	Changed bool      `json:"changed,omitzero"` // Chosen replaces the default
}

// PickPage lists residents who are due, chosen or searched for, and the rest of their households.
type PickPage struct {
	Query      string
	NoMatch    bool
	Households []Household[Candidate]
	Unlisted   int // beyond maxListed
	Max        int
}

// Candidate is a resident whom the doctor can tick.
type Candidate struct {
	Dweller
	Due    string // yyyy-mm-dd; empty: not soon
	Chosen bool

	matches bool
}

// Dweller is who somebody is and where they live.
type Dweller struct {
	ID               care.ID
	Name             string
	Age              int // negative: unknown
	Group, Household string
	NoConsent        bool // the doctor asks for it at the door
}

func dwellerOf(r protocol.Reader, id care.ID, p *care.Person) Dweller {
	return Dweller{ID: id, Name: p.Name, Age: p.Age(r.Now()), Group: p.Group, Household: p.Household}
}

func (d Dweller) dweller() Dweller { return d }

// Household is the listed members of one. Those without a household number share one for each village group.
type Household[T any] struct {
	Group, Number string
	Members       []T
}

func byHousehold[T interface{ dweller() Dweller }](people []T) (out []Household[T]) {
	people = sorting.SortedStableFunc(slices.Values(people), func(a, b T) int {
		x, y := a.dweller(), b.dweller()
		return cmp.Or(sorting.Natural(x.Group, y.Group), sorting.Natural(x.Household, y.Household), y.Age-x.Age, cmp.Compare(x.ID, y.ID))
	})
	for _, p := range people {
		d := p.dweller()
		if len(out) == 0 || out[len(out)-1].Group != d.Group || out[len(out)-1].Number != d.Household {
			out = append(out, Household[T]{Group: d.Group, Number: d.Household})
		}
		out[len(out)-1].Members = append(out[len(out)-1].Members, p)
	}
	return out
}

func pickPage(l *care.Look, in pickInput) (PickPage, error) {
	page := PickPage{Query: strings.TrimSpace(in.Query), Max: MaxResidents}
	village, err := candidates(l, page.Query)
	if err != nil {
		return page, err
	}
	for i := range village {
		c := &village[i]
		c.Chosen = c.Due != "" && i < MaxResidents
		if in.Changed {
			c.Chosen = slices.Contains(in.Chosen, c.ID)
		}
	}
	listed := shortlist(village)
	page.NoMatch = page.Query != "" && !slices.ContainsFunc(listed, func(c Candidate) bool { return c.matches })
	page.Unlisted, listed = max(0, len(listed)-maxListed), listed[:min(len(listed), maxListed)]
	for _, c := range listed {
		l.Listed(c.ID)
	}
	found, others := splitFound(listed)
	page.Households = append(byHousehold(found), byHousehold(others)...)
	return page, nil
}

// splitFound sets apart those whom the search found, with their households.
func splitFound(listed []Candidate) (found, others []Candidate) {
	for _, c := range listed {
		foundAtHome := func(m Candidate) bool { return m.matches && m.Household == c.Household && m.Group == c.Group }
		if c.matches || c.Household != "" && slices.ContainsFunc(listed, foundAtHome) {
			found = append(found, c)
		} else {
			others = append(others, c)
		}
	}
	return found, others
}

// shortlist is in the order in which a long list keeps people.
func shortlist(village []Candidate) (listed []Candidate) {
	taken, households := map[care.ID]bool{}, map[string]bool{}
	for _, wanted := range []func(*Candidate) bool{
		func(c *Candidate) bool { return c.Chosen },
		func(c *Candidate) bool { return c.matches },
		func(c *Candidate) bool { return c.Due != "" },
		func(c *Candidate) bool { return c.Household != "" && households[c.Household] },
	} {
		for _, c := range village {
			if !taken[c.ID] && wanted(&c) {
				taken[c.ID], households[c.Household], listed = true, true, append(listed, c)
			}
		}
	}
	return listed
}

// candidates are the doctor's residents who may be packed, the longest overdue first.
func candidates(l *care.Look, query string) (village []Candidate, _ error) {
	station, err := care.StationOf(l, l.Actor.ID)
	if err != nil {
		return nil, err
	}
	if station == "" {
		return nil, nil
	}
	forms := offlineform.Of(l.Roster())
	q := care.ResidentsByHome.Where(string(station))
	for f, err := range care.Each(l, care.ResidentKind, q) {
		if err != nil {
			return nil, fmt.Errorf("list the village: %w", err)
		}
		eligible, err := mayPack(l, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		if !eligible {
			continue
		}
		c := Candidate{Dweller: dwellerOf(l, f.Ref.ID, &f.Value), matches: matches(&f.Value, query)}
		if c.NoConsent, err = askedAtDoor(l, c.ID); err != nil {
			return nil, err
		}
		if !c.NoConsent {
			if c.Due, err = firstDue(l, forms, c.ID); err != nil {
				return nil, err
			}
		}
		village = append(village, c)
	}
	const never = "9999"
	sorting.SortStableFunc(village, func(a, b Candidate) int { return cmp.Compare(cmp.Or(a.Due, never), cmp.Or(b.Due, never)) })
	return village, nil
}

// mayPack is false for the further records of a linked person, too.
func mayPack(r protocol.Reader, person care.ID) (bool, error) {
	main, err := care.Main(r, person)
	if err != nil {
		return false, err
	}
	if main != person {
		return false, nil
	}
	err = care.NeedLiving(r, person)
	if care.IsRefusal(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	given, err := care.Consented(r, person, care.ConsentHealth)
	if err != nil {
		return false, err
	}
	if given {
		return true, nil
	}
	return askedAtDoor(r, person)
}

func firstDue(r protocol.Reader, forms []offlineform.Form, person care.ID) (first string, _ error) {
	for _, f := range forms {
		if f.Due == nil {
			continue
		}
		due, err := f.Due(r, person)
		if err != nil {
			return "", err
		}
		if due != "" && (first == "" || due < first) {
			first = due
		}
	}
	return first, nil
}

func matches(p *care.Person, query string) bool {
	if query == "" {
		return false
	}
	key := care.NameKey(query)
	byPinyin := key != "" && slices.ContainsFunc(p.Keys, func(k string) bool { return strings.HasPrefix(k, key) })
	return byPinyin || strings.Contains(p.Name, query) || p.Household == query || p.Group == query
}
