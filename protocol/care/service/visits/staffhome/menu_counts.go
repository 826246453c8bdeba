package staffhome

import (
	"fmt"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// menuCounts is the work that waits behind the entries of the staff menu, by path.
type menuCounts map[string]menuCount

type menuCount struct {
	waiting int
	unknown bool
	hidden  bool
}

// newMenuCounts hides the county's own pages from the staff of a station or township.
func newMenuCounts(l *care.Look) menuCounts {
	m := menuCounts{}
	if care.ActsForCounty(l) {
		return m
	}
	roster := l.Roster()
	for i := range roster {
		for n := range roster[i].Pages {
			p := &roster[i].Pages[n]
			if mayBeInMenu(l.Actor.Role, &roster[i], p) && !l.MayOpen(p.Path) {
				m[p.Path] = menuCount{hidden: true}
			}
		}
	}
	return m
}

// mayBeInMenu spares the other roles' entries MayOpen, which goes through every page of the roster to refuse one.
func mayBeInMenu(role care.Role, s *care.Service, p *care.Page) bool {
	if p.Entry == nil {
		return false
	}
	if p.Entry.Roles != nil {
		return slices.Contains(p.Entry.Roles, role)
	}
	for i := range s.Views {
		if v := &s.Views[i]; v.Name == p.View {
			return slices.Contains(v.Roles, role)
		}
	}
	return true
}

// Frame puts the counts on the daily entries, which belong to no group.
func (m menuCounts) Frame(c *screen.Chrome) {
	c.Nav = slices.DeleteFunc(c.Nav, func(item screen.NavItem) bool { return m[item.Href].hidden })
	for i := range c.Nav {
		if item := &c.Nav[i]; item.Group == "" {
			item.Count, item.CountUnknown = m[item.Href].waiting, m[item.Href].unknown
		}
	}
}

// count runs one source of a service and adds its waiting work. A source that cannot be read does not say which pages
// it counts for, so all pages of its service become unknown.
func (m menuCounts) count(l *care.Look, s *care.Service, source care.WorkCounts) ([]care.Count, bool, error) {
	var counts []care.Count
	unknown, err := l.Section(func() (err error) {
		counts, err = source.Count(l)
		return err
	})
	if err != nil {
		return nil, false, fmt.Errorf("count the waiting work of %s: %w", s.Name, err)
	}
	if unknown {
		if !source.HomeOnly {
			for i := range s.Pages {
				m[s.Pages[i].Path] = menuCount{unknown: true}
			}
		}
		return nil, true, nil
	}
	counts = slices.DeleteFunc(counts, func(c care.Count) bool { return c.Path == "" || !l.MayOpen(c.Path) })
	for _, c := range counts {
		if !c.Figure && !source.HomeOnly {
			m[c.Path] = menuCount{waiting: m[c.Path].waiting + c.Count, unknown: m[c.Path].unknown}
		}
	}
	return counts, false, nil
}

type menuInput struct {
	Paths []string `json:"paths"` // of the daily entries
}

// menu runs for every staff page, so it asks only the services that own one of the given pages.
func menu(roster []care.Service) care.View {
	view := care.View{Name: "today.menu", Reads: 4, Roles: care.Staff, Purpose: care.ForOperations}
	return care.Show(view, func(l *care.Look, in menuInput) (menuCounts, error) {
		out := newMenuCounts(l)
		for i := range roster {
			if !slices.ContainsFunc(roster[i].Pages, func(p care.Page) bool { return slices.Contains(in.Paths, p.Path) }) {
				continue
			}
			for _, source := range care.Contributions[care.WorkCounts](roster[i : i+1]) {
				if source.HomeOnly {
					continue
				}
				if _, _, err := out.count(l, &roster[i], source); err != nil {
					return nil, err
				}
			}
		}
		return out, nil
	})
}
