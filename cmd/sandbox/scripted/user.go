package scripted

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

// User is somebody at a browser. Methods name an action without the "/do/" of its route.
type User struct {
	Browser *formclient.Browser
	script  *Script
}

// Page is what a User sees.
type Page struct{ *formclient.Page }

// Visitor opens a browser that is not signed in.
func (s *Script) Visitor(at county.Address) *User { return s.use(formclient.NewBrowser(string(at))) }

func (s *Script) use(b *formclient.Browser, err error) *User {
	u := &User{Browser: Must(b, err), script: s}
	s.users = append(s.users, u)
	return u
}

// Open loads a page once, whatever its status.
func (u *User) Open(address string) Page { return Page{Must(u.Browser.Open(u.script.Ctx, address))} }

// Await reloads a page until it answers 200 and passes a check, since what it shows may still be replicating.
func (u *User) Await(address string, check func(Page)) (p Page) {
	u.script.Eventually(func() {
		p = u.Open(address).Accepted()
		check(p)
	})
	return p
}

// Sees waits until a page says all the words.
func (u *User) Sees(address string, words ...string) Page {
	return u.Await(address, func(p Page) { p.Expect(words...) })
}

// Form waits until a page offers an action.
func (u *User) Form(address, action string) (f *formclient.Form) {
	u.Await(address, func(p Page) { f = p.Form(action) })
	return f
}

// Links waits until a page has exactly n links that begin with a prefix.
func (u *User) Links(address, prefix string, n int) []formclient.Link {
	return u.Await(address, func(p Page) {
		Expect("links from "+address+" to "+prefix, len(p.LinksTo(prefix)), n)
	}).LinksTo(prefix)
}

// All gives the links with a prefix on every page of a list.
func (u *User) All(address, prefix string) []formclient.Link {
	return Must(u.Browser.All(u.script.Ctx, address, prefix))
}

// Follow finds the link with each text in turn, and returns the last address.
func (u *User) Follow(address string, texts ...string) string {
	for _, text := range texts {
		links := u.Sees(address, text).Links
		i := slices.IndexFunc(links, func(l formclient.Link) bool { return strings.Contains(l.Text, text) })
		if i < 0 {
			Failf("%s has no link %q", address, text)
		}
		address = links[i].Href
	}
	return address
}

// Submit sends a form, and returns the answer whatever its status.
func (u *User) Submit(f *formclient.Form, values Fields) Page {
	return Page{Must(u.Browser.Submit(u.script.Ctx, f, values))}
}

// SubmitFile is Submit with a file in a field of that type.
func (u *User) SubmitFile(f *formclient.Form, values Fields, field string, file []byte) Page {
	return Page{Must(u.Browser.SubmitFile(u.script.Ctx, f, values, field, file))}
}

// Send is Submit for a form that must be accepted.
func (u *User) Send(f *formclient.Form, values Fields) Page { return u.Submit(f, values).Accepted() }

// Press sends the form of an action that the page must offer at once.
func (u *User) Press(address, action string, values Fields) Page {
	return u.Send(u.Open(address).Form(action), values)
}

// Do sends the form of an action as soon as the page offers it.
func (u *User) Do(address, action string, values Fields) Page {
	return u.Send(u.Form(address, action), values)
}

// DenyDanger answers the danger screen, if p is one, and returns the page after it.
func (u *User) DenyDanger(p Page) Page { return Page{Must(u.Browser.DenyDanger(u.script.Ctx, p.Page))} }

// Leave signs out whoever is signed in.
func (u *User) Leave() {
	if f, err := u.Open("/").Page.Form("/leave"); err == nil {
		u.Submit(f, nil)
	}
}

// Accepted checks that the status is 200.
func (p Page) Accepted() Page {
	Check(p.OK())
	return p
}

// Refused checks that the status is a client error.
func (p Page) Refused() Page {
	if p.Status/100 != 4 {
		Failf("%s answers %d instead of refusing: %s", p.URL.Path, p.Status, p.Short())
	}
	return p
}

// Expect checks that the page says all the words.
func (p Page) Expect(words ...string) { Contains(p.URL.Path, p.Text, words...) }

// Lacks checks that the page does not say the words.
func (p Page) Lacks(words string) {
	if p.Says(words) {
		Failf("%s says %q: %.1500s", p.URL.Path, words, p.Text)
	}
}

// Once checks that the page has each text exactly once.
func (p Page) Once(texts ...string) {
	for _, text := range texts {
		Expect(fmt.Sprintf("times that %s says %q", p.URL.Path, text), strings.Count(p.Text, text), 1)
	}
}

// Form is the first form of an action.
func (p Page) Form(action string) *formclient.Form { return Must(p.Page.Form("/do/" + action)) }

// Offers reports whether the page has a form for an action.
func (p Page) Offers(action string) bool {
	_, err := p.Page.Form("/do/" + action)
	return err == nil
}

// Link is the address of the first link that begins with a prefix.
func (p Page) Link(prefix string) string { return Must(p.Page.Link(prefix)).Href }

// ID is the record that the page is about.
func (p Page) ID() string { return path.Base(p.URL.Path) }

// IDUnder is ID for a page whose address must begin with a prefix.
func (p Page) IDUnder(prefix string) string {
	id, ok := strings.CutPrefix(p.URL.Path, prefix)
	if !ok || id == "" {
		Failf("%s is not under %s: %s", p.URL.Path, prefix, p.Short())
	}
	return id
}
