package screen

import "slices"

// SearchPath takes the header's patient search.
const SearchPath = "/search"

// MenuPath finds a page of the staff menu by its name.
const MenuPath = "/menu"

// NavGroup is a collapsible section of the side bar, or top-level items if it has no label.
type NavGroup struct {
	Label string
	Items []NavItem
	Open  bool
}

// Menu groups Nav. Only the current page's group is open.
func (p Page) Menu() (groups []NavGroup) {
	for _, item := range p.Nav {
		if len(groups) == 0 || groups[len(groups)-1].Label != item.Group {
			groups = append(groups, NavGroup{Label: item.Group})
		}
		g := &groups[len(groups)-1]
		g.Items = append(g.Items, item)
		g.Open = g.Open || g.Label != "" && item.Current
	}
	return groups
}

// MoreMenu is the part of the side bar under 更多.
type MoreMenu struct {
	Groups []NavGroup
	Open   bool // it holds the current page
}

// MoreMenu is the labelled groups of Menu.
func (p Page) MoreMenu() MoreMenu {
	groups := slices.DeleteFunc(p.Menu(), func(g NavGroup) bool { return g.Label == "" })
	return MoreMenu{Groups: groups, Open: slices.ContainsFunc(groups, func(g NavGroup) bool { return g.Open })}
}

// CountText is Count, capped as the header's count of tasks is.
func (n NavItem) CountText() string { return TaskCount(n.Count) }
