package menu

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Post is a staff role on a channel. A session has one role, also where its account holds several.
type Post struct {
	Role    care.Role
	Channel care.Channel
}

// Item is one entry of a menu.
type Item struct {
	Label string // zh-CN
	Icon  string
	Path  string
	View  protocol.ActionName
	From  []string // of one of Menu.Others: the pages that link to it; may be empty

	ServiceItem string // of the catalogue, which can take it offline; may be empty
	Detail      string // zh-CN, searched and shown by the menu's search; may be empty
}

// Menu holds each entry that a post may open, once.
type Menu struct {
	Daily   []Item // in working order
	More    []Item
	Account []Item // under the user's name
	Others  []Item // reached by a link or the search
	All     []Item // by Entry.Order

	post Post
}

// For arranges a post's menu. A page that the roster lacks is left out, since tests serve partial rosters.
func For(roster []care.Service, role care.Role, channel care.Channel) Menu {
	return arrange(Post{role, channel}, offered(roster, role, channel))
}

// Without leaves out the closed entries. What only they linked to returns to the menu.
func (m Menu) Without(closed func(Item) bool) Menu {
	if !slices.ContainsFunc(m.All, closed) {
		return m
	}
	return arrange(m.post, slices.DeleteFunc(slices.Clone(m.All), closed))
}

// LinksOn lists the entries that the page at path links to.
func (m Menu) LinksOn(path string) (items []Item) {
	for _, item := range m.Others {
		if slices.Contains(item.From, path) {
			items = append(items, item)
		}
	}
	return items
}

// Parent is the first page that links to the entry at path, or empty.
func (m Menu) Parent(path string) string {
	for _, item := range m.Others {
		if item.Path == path && len(item.From) > 0 {
			return item.From[0]
		}
	}
	return ""
}

func arrange(post Post, all []Item) Menu {
	m, paths := Menu{All: all, post: post}, daily[post]
	for _, item := range all {
		from := m.linksTo(item.Path)
		linked := len(from) > 0 && !slices.Contains(keptBy[item.Path], post.Role)
		switch {
		case slices.Contains(paths, item.Path):
			m.Daily = append(m.Daily, item)
		case slices.Contains(account, item.Path):
			m.Account = append(m.Account, item)
		case linked || m.isForeign(item.Path):
			item.From = from
			m.Others = append(m.Others, item)
		default:
			m.More = append(m.More, item)
		}
	}
	slices.SortFunc(m.Daily, func(a, b Item) int { return slices.Index(paths, a.Path) - slices.Index(paths, b.Path) })
	return m
}

// linksTo lists those of an entry's linking pages that the post reaches without the search.
func (m Menu) linksTo(path string) (from []string) {
	for _, page := range linkedFrom[path] {
		open := slices.ContainsFunc(m.All, func(i Item) bool { return i.Path == page })
		if open && (!m.isForeign(page) || len(m.linksTo(page)) > 0) {
			from = append(from, page)
		}
	}
	return from
}

func (m Menu) isForeign(path string) bool {
	return slices.Contains(foreignTo[path], m.post.Role) && !slices.Contains(daily[m.post], path)
}

// offered lists a post's entries by Entry.Order.
func offered(roster []care.Service, role care.Role, channel care.Channel) (items []Item) {
	order := map[string]int{}
	for i := range roster {
		for _, p := range roster[i].Pages {
			if p.Entry == nil || !p.Channels.Has(channel) {
				continue
			}
			roles := p.Entry.Roles
			if roles == nil {
				roles = viewOf(roster, &p).Roles
			}
			if slices.Contains(roles, role) {
				items, order[p.Path] = append(items, itemOf(&p)), p.Entry.Order
			}
		}
	}
	slices.SortStableFunc(items, func(a, b Item) int { return order[a.Path] - order[b.Path] })
	return items
}

func viewOf(roster []care.Service, p *care.Page) *care.View {
	for i := range roster {
		for n := range roster[i].Views {
			if v := &roster[i].Views[n]; v.Name == p.View {
				return v
			}
		}
	}
	return &care.View{} // open to nobody
}

func itemOf(p *care.Page) Item {
	e := p.Entry
	return Item{Label: e.Label, Icon: e.Icon, Path: p.Path, View: p.View, ServiceItem: e.Item, Detail: e.Detail}
}
