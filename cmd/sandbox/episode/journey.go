package episode

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/outsider"
)

// journey is a tourist's way through one function, from page to page. After an error its methods do nothing.
type journey struct {
	*tourist
	ctx     context.Context
	browser *outsider.Browser
	page    outsider.Page // the open one
	address string        // of page
	err     error
}

func (j *journey) then(step func() error) {
	if j.err == nil {
		j.err = step()
	}
}

// show makes an answer the open page.
func (j *journey) show(p *outsider.Page, err error) error {
	if err = accepted(p, err); err == nil {
		j.page, j.address = *p, p.URL.RequestURI()
	}
	return err
}

// id is the record that the open page is about.
func (j *journey) id() string {
	address, _, _ := strings.Cut(j.address, "?")
	return path.Base(address)
}

// open goes to a page, and waits until it says all the words. It signs in again if the kiosk has timed out.
func (j *journey) open(address string, words ...string) {
	j.then(func() (err error) { j.browser, err = j.e.browser(j.ctx, j.channel); return err })
	j.then(func() error { return j.show(j.browser.AwaitText(j.ctx, address, words...)) })
}

func (j *journey) sees(words ...string) { j.open(j.address, words...) }

// enter opens a function from the home page, where it may be in a group.
func (j *journey) enter(entry string) {
	if j.open("/"); j.address != entry {
		j.follow("to "+entry, func(l outsider.Link) bool { return l.Href == entry })
	}
}

// search waits until the open page, its following pages or the home page's groups satisfy found.
func (j *journey) search(what string, found func(*outsider.Page) bool) {
	j.then(func() error {
		if found(&j.page) {
			return nil
		}
		err := outsider.Until(j.ctx, func() error {
			for pages, i := []string{j.address}, 0; i < len(pages); i++ {
				p, err := j.browser.Open(j.ctx, pages[i])
				if err := accepted(p, err); err != nil || found(p) {
					return err
				}
				for _, l := range p.Links {
					more := l.Rel == "next" || j.address == "/" && strings.HasPrefix(l.Href, "/?group=")
					if more && !slices.Contains(pages, l.Href) {
						pages = append(pages, l.Href)
					}
				}
			}
			return fmt.Errorf("it says: %s", j.page.Short())
		})
		if err != nil {
			return fmt.Errorf("%s has no %s: %w", j.address, what, err)
		}
		return nil
	})
}

func (j *journey) follow(what string, match func(outsider.Link) bool) {
	var address string
	j.search("link "+what, func(p *outsider.Page) bool {
		if i := slices.IndexFunc(p.Links, match); i >= 0 {
			address = p.Links[i].Href
		}
		return address != ""
	})
	j.open(address)
}

// click follows the link with each text in turn.
func (j *journey) click(texts ...string) {
	for _, text := range texts {
		j.follow(text, func(l outsider.Link) bool { return strings.Contains(l.Text, text) })
	}
}

// clickTo follows the first link whose address contains part.
func (j *journey) clickTo(part string) {
	j.follow("to "+part, func(l outsider.Link) bool { return strings.Contains(l.Href, part) })
}

// form waits for the first form of an action that shows a text. It is empty after an error.
func (j *journey) form(action, text string) *outsider.Form {
	form := &outsider.Form{}
	j.search("form "+action+" "+text, func(p *outsider.Page) bool {
		for _, f := range p.Forms {
			if f.Action == "/do/"+action && strings.Contains(f.Text, text) {
				form = f
				return true
			}
		}
		return false
	})
	return form
}

func (j *journey) submit(f *outsider.Form, values fields) {
	j.then(func() error { return j.show(j.browser.Submit(j.ctx, f, values)) })
}

// fill submits the first form of an action.
func (j *journey) fill(action string, values fields) { j.submit(j.form(action, ""), values) }

// press presses the button of an action that shows a text.
func (j *journey) press(action, text string) { j.submit(j.form(action, text), nil) }

// answerNo answers a series of questions, of which there must be at least one.
func (j *journey) answerNo(action, field string) {
	for j.form(action, ""); j.err == nil; {
		f, err := j.page.FormWith("/do/"+action, field, "no")
		if err != nil {
			return
		}
		j.submit(f, nil)
	}
}

// denyDanger answers the danger screen, if the page is one.
func (j *journey) denyDanger() {
	j.then(func() error { return j.show(j.browser.DenyDanger(j.ctx, &j.page)) })
}

// pay follows the open page's prompt to pay, and returns to the page.
func (j *journey) pay() {
	back := j.address
	j.clickTo("/payment/order/")
	j.then(func() error { return j.e.payOn(j.ctx, j.channel, j.address) })
	j.open(back)
}

func (j *journey) staffSees(login, address string, words ...string) {
	j.then(func() error { return j.e.sees(j.ctx, login, address, words...) })
}

func (j *journey) staffDoes(login, address, action string, values fields) {
	j.then(func() error { return j.e.do(j.ctx, login, address, action, values) })
}
