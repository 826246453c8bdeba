package screen

import "slices"

// SearchPath takes the header's patient search.
const SearchPath = "/search"

// MenuPath finds a page of the staff menu by its name.
const MenuPath = "/menu"

// MoreIsOpen reports whether the current entry stands under 更多.
func (p Page) MoreIsOpen() bool {
	return slices.ContainsFunc(p.More, func(n NavItem) bool { return n.Current })
}

// CountText is Count, capped as the header's count of tasks is.
func (n NavItem) CountText() string { return TaskCount(n.Count) }
