package menu

import (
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

func TestAMenuHoldsEachPermittedEntryOnce(t *testing.T) {
	services := serviceregistry.Services()
	for _, post := range allPosts() {
		got := paths(For(services, post.Role, post.Channel).All())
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

func TestCliniciansHaveNoAdministrationAmongTheirDailyEntries(t *testing.T) {
	services := serviceregistry.Services()
	for _, post := range allPosts() {
		if !slices.Contains(care.Signers, post.Role) {
			continue
		}
		for _, item := range For(services, post.Role, post.Channel).Daily {
			if item.Group == care.MenuSystem || item.Group == care.MenuSecurity {
				t.Errorf("%v has %s among its daily entries", post, item.Label)
			}
		}
	}
}

func allPosts() (posts []Post) {
	for _, role := range care.Staff {
		posts = append(posts, Post{role, care.Desk}, Post{role, care.Portal})
	}
	return posts
}
