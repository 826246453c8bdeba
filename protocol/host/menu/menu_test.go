package menu

import (
	"maps"
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

func paths(items []Item) (out []string) {
	for _, item := range items {
		out = append(out, item.Path)
	}
	return out
}

func TestEveryPostHasItsDailyEntries(t *testing.T) {
	services := serviceregistry.Services()
	if len(daily) != len(allPosts()) {
		t.Errorf("%d daily lists for %d posts", len(daily), len(allPosts()))
	}
	for _, post := range allPosts() {
		want := daily[post]
		if len(want) == 0 || len(want) > MaxDaily {
			t.Errorf("%v has %d daily entries", post, len(want))
		}
		if got := paths(For(services, post.Role, post.Channel).Daily); !slices.Equal(got, want) {
			t.Errorf("%v is offered %v of its list %v", post, got, want)
		}
	}
}

func (m Menu) placed() []Item { return slices.Concat(m.Daily, m.More, m.Account, m.Others) }

func TestAMenuHoldsEachPermittedEntryOnce(t *testing.T) {
	services := serviceregistry.Services()
	for _, post := range allPosts() {
		got := paths(For(services, post.Role, post.Channel).placed())
		var want []string
		for _, s := range services {
			for _, p := range s.Pages {
				if p.Entry == nil || !p.Channels.Has(post.Channel) {
					continue
				}
				permitted := slices.Contains(viewOf(services, &p).Roles, post.Role)
				// Entry.Roles leaves out those who reach the page from a record.
				addressed := p.Entry.Roles == nil || slices.Contains(p.Entry.Roles, post.Role)
				if permitted && addressed {
					want = append(want, p.Path)
				}
			}
		}
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, slices.Compact(want)) {
			t.Errorf("%v has the entries %v, want %v", post, got, want)
		}
	}
}

// The side bar has the home page, the daily entries and those under 更多.
func TestMenusAreShort(t *testing.T) {
	const maxEntries, maxOfSupervisor, maxLinks = 20, 30, 5
	services := serviceregistry.Services()
	for _, post := range allPosts() {
		m, limit := For(services, post.Role, post.Channel), maxEntries
		if post == (Post{care.Supervisor, care.Portal}) {
			limit = maxOfSupervisor
		}
		if n := 1 + len(m.Daily) + len(m.More); n > limit {
			t.Errorf("%v has %d entries, want at most %d: %v", post, n, limit, paths(m.More))
		}
		for _, item := range m.All {
			if links := m.LinksOn(item.Path); len(links) > maxLinks {
				t.Errorf("%v: %s links to %v", post, item.Path, paths(links))
			}
		}
	}
}

// Whichever page a user's employer or an offline service closes, links lead from the menu to all the others.
func TestEveryEntryOfARoleIsReachedByLinks(t *testing.T) {
	services := serviceregistry.Services()
	for _, post := range allPosts() {
		whole := For(services, post.Role, post.Channel)
		for _, closed := range append(paths(whole.All), "") {
			m := whole.Without(func(i Item) bool { return i.Path == closed })
			reached := paths(slices.Concat(m.Daily, m.More, m.Account))
			for i := 0; i < len(reached); i++ {
				reached = append(reached, paths(m.LinksOn(reached[i]))...)
			}
			for _, path := range paths(whole.All) {
				if got := slices.Contains(reached, path); got != (path != closed) && !m.isForeign(path) {
					t.Errorf("%v without %q: %s is reached: %t", post, closed, path, got)
				}
			}
		}
	}
}

func TestTheTablesNameEntries(t *testing.T) {
	var entries []string
	services := serviceregistry.Services()
	for _, post := range allPosts() {
		entries = append(entries, paths(offered(services, post.Role, post.Channel))...)
	}
	named := slices.Concat(account, slices.Collect(maps.Keys(keptBy)), slices.Collect(maps.Keys(foreignTo)))
	for path, from := range linkedFrom {
		named = append(append(named, path), from...)
	}
	for _, path := range named {
		if !slices.Contains(entries, path) {
			t.Errorf("%s is no entry", path)
		}
	}
}

func allPosts() (posts []Post) {
	for _, role := range care.Staff {
		posts = append(posts, Post{role, care.Desk}, Post{role, care.Portal})
	}
	return posts
}
