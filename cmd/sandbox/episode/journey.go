package episode

import (
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
)

// journey is a tourist's way through one function, from page to page.
type journey struct {
	*tourist
	user    *scripted.User
	page    scripted.Page // the open one
	address string        // of page
}

// show makes an answer the open page.
func (j *journey) show(p scripted.Page) { j.page, j.address = p, p.URL.RequestURI() }

// open goes to a page, and waits until it says all the words. It signs in again if the kiosk has timed out.
func (j *journey) open(address string, words ...string) {
	if j.user = j.tv; j.user == nil {
		j.user = j.As(j.channel)
	}
	j.show(j.user.Sees(address, words...))
}

func (j *journey) sees(words ...string) { j.open(j.address, words...) }

// enter opens a function from the home page, where it may be in a group.
func (j *journey) enter(entry string) {
	if j.open("/"); j.address != entry {
		j.follow("to "+entry, func(l formclient.Link) bool { return l.Href == entry })
	}
}

// search waits until the open page, its following pages or the home page's groups satisfy found.
func (j *journey) search(what string, found func(scripted.Page) bool) {
	if found(j.page) {
		return
	}
	j.Eventually(func() {
		for pages, i := []string{j.address}, 0; i < len(pages); i++ {
			p := j.user.Open(pages[i]).Accepted()
			if found(p) {
				return
			}
			for _, l := range p.Links {
				more := l.Rel == "next" || j.address == "/" && strings.HasPrefix(l.Href, "/?group=")
				if more && !slices.Contains(pages, l.Href) {
					pages = append(pages, l.Href)
				}
			}
		}
		scripted.Failf("%s has no %s; it says: %s", j.address, what, j.page.Short())
	})
}

func (j *journey) follow(what string, match func(formclient.Link) bool) {
	var address string
	j.search("link "+what, func(p scripted.Page) bool {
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
		j.follow(text, func(l formclient.Link) bool { return strings.Contains(l.Text, text) })
	}
}

// clickTo follows the first link whose address contains part.
func (j *journey) clickTo(part string) {
	j.follow("to "+part, func(l formclient.Link) bool { return strings.Contains(l.Href, part) })
}

// form waits for the first form of an action that shows a text.
func (j *journey) form(action, text string) (form *formclient.Form) {
	j.search("form "+action+" "+text, func(p scripted.Page) bool {
		for _, form = range p.Forms {
			if form.Action == "/do/"+action && strings.Contains(form.Text, text) {
				return true
			}
		}
		return false
	})
	return form
}

// fill submits the first form of an action.
func (j *journey) fill(action string, values fields) { j.show(j.user.Send(j.form(action, ""), values)) }

// press presses the button of an action that shows a text.
func (j *journey) press(action, text string) { j.show(j.user.Send(j.form(action, text), nil)) }

// answerNo answers a series of questions, of which there must be at least one.
func (j *journey) answerNo(action, field string) {
	j.form(action, "")
	for {
		f, err := j.page.FormWith("/do/"+action, field, "no")
		if err != nil {
			return
		}
		j.show(j.user.Send(f, nil))
	}
}

// payAndReturn follows the open page's prompt to pay, and returns to the page.
func (j *journey) payAndReturn() {
	back := j.address
	j.clickTo("/payment/order/")
	j.pay(j.channel, j.address)
	j.open(back)
}
