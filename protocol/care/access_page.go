package care

import (
	"slices"
	"strings"

	"xiangyi/protocol"
)

// MayOpen reports whether the viewer's role and errands open the page at path here, so that no page links to a refusal.
// It checks neither consent nor the care relationship: those pages explain themselves.
func (l *Look) MayOpen(path string) bool {
	office := Desk
	if l.Site() == protocol.County {
		office = Portal
	}
	staff := slices.Contains(Staff, l.Actor.Role)
	for i := range l.roster {
		s := &l.roster[i]
		for n := range s.Pages {
			if p := &s.Pages[n]; p.Matches(path) && (!staff || p.Channels.Has(office)) && slices.ContainsFunc(s.Views, func(v View) bool {
				return v.Name == p.View && allowed(v.Roles, l.Actor.Role) && l.mayRun(&v)
			}) {
				return true
			}
		}
	}
	return false
}

// Matches reports whether path, which may have a query, is an address of the page.
func (p *Page) Matches(path string) bool {
	// MayOpen asks every page about every link, and nearly all differ in their first letter.
	if p.startsWithLiteral() && !strings.HasPrefix(path, p.Path[:2]) {
		return false
	}
	path, _, _ = strings.Cut(path, "?")
	for pattern := p.Path; pattern != "" || path != ""; {
		var want, got string
		want, pattern, _ = strings.Cut(pattern, "/")
		got, path, _ = strings.Cut(path, "/")
		if want != got && (!strings.HasPrefix(want, "{") || got == "") {
			return false
		}
	}
	return true
}

func (p *Page) startsWithLiteral() bool {
	return len(p.Path) > 1 && p.Path[0] == '/' && p.Path[1] >= 'a' && p.Path[1] <= 'z'
}
