package screen

import "slices"

// SearchPath takes the header's patient search.
const SearchPath = "/search"

// maxUnfolded is how many items fit a 768-pixel screen with all their groups open.
const maxUnfolded = 9

// NavGroup is a collapsible section of the side bar, or top-level items if it has no label.
type NavGroup struct {
	Label string
	Items []NavItem
	Open  bool
}

// Menu groups Nav. A long menu opens only the current page's group, or else the first groups that fit.
func (p Page) Menu() (groups []NavGroup) {
	for _, item := range p.Nav {
		if len(groups) == 0 || groups[len(groups)-1].Label != item.Group {
			groups = append(groups, NavGroup{Label: item.Group})
		}
		g := &groups[len(groups)-1]
		g.Items = append(g.Items, item)
		g.Open = g.Open || g.Label != "" && (item.Current || len(p.Nav) <= maxUnfolded)
	}
	if slices.ContainsFunc(groups, func(g NavGroup) bool { return g.Open }) {
		return groups
	}
	shown := 0
	for i, g := range groups {
		if g.Label != "" {
			groups[i].Open = shown == 0 || shown+len(g.Items) <= maxUnfolded
			shown += len(g.Items)
		}
	}
	return groups
}
