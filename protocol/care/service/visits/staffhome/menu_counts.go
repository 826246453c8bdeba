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
}

// Frame puts the counts on the daily entries.
func (m menuCounts) Frame(c *screen.Chrome) {
	for i := range c.Nav {
		item := &c.Nav[i]
		item.Count, item.CountUnknown = m[item.Href].waiting, m[item.Href].unknown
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
		if source.Page != "" {
			m[source.Page] = menuCount{unknown: true}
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

// menu runs for every staff page, so it asks only the services that own one of the given pages, or count for it.
func menu(roster []care.Service) care.View {
	view := care.View{Name: "today.menu", Reads: 4, Roles: care.Staff, Purpose: care.ForOperations}
	return care.Show(view, func(l *care.Look, in menuInput) (menuCounts, error) {
		out := menuCounts{}
		for i := range roster {
			owns := slices.ContainsFunc(roster[i].Pages, func(p care.Page) bool { return slices.Contains(in.Paths, p.Path) })
			for _, source := range care.Contributions[care.WorkCounts](roster[i : i+1]) {
				if source.HomeOnly || !owns && !slices.Contains(in.Paths, source.Page) {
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
