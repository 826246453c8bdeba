package sample

import (
	"crypto/rand"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web"
)

// visitor is somebody signed in on one channel of the sample county, without a network.
type visitor struct {
	*formclient.Browser
	channel care.Channel
	at      *site
}

type inProcess struct{ http.Handler }

func (p inProcess) RoundTrip(r *http.Request) (*http.Response, error) {
	w, served := httptest.NewRecorder(), r.Clone(r.Context())
	served.Host, served.RemoteAddr = r.URL.Host, "127.0.0.1:1"
	for name, values := range r.Header {
		served.Header[http.CanonicalHeaderKey(name)] = values // as a server reads them
	}
	p.ServeHTTP(w, served)
	answer := w.Result()
	answer.Request = r
	return answer, nil
}

func (h *history) servicesOn(channel care.Channel) []care.Service {
	if channel == care.Phone {
		return phone.Select(h.services).Roster
	}
	return h.services
}

func (h *history) signIn(t *testing.T, at *site, channel care.Channel, who care.Actor) visitor {
	services := h.servicesOn(channel)
	look, err := web.LoadLook(serviceregistry.Screens(h.services), nil, nil)
	check(t, err)
	sessions := &web.Sessions{Cookie: "session", Rand: rand.Reader, Now: h.clock}
	host, err := web.New(web.Config{
		Channel: channel, Engine: at.engine, Store: at.store, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, Now: h.clock, Rand: rand.Reader, Log: quiet,
		Wait: time.Minute, Frame: func(*http.Request, web.Session, *screen.Chrome) {},
	})
	check(t, err)
	t.Cleanup(host.Close)
	host.Handle("GET /test-sign-in", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		check(t, sessions.Begin(w, web.Session{Actor: verified(who), Idle: 100 * day, Most: 100 * day}))
	}))
	b, err := formclient.NewBrowserBy("localhost", inProcess{host})
	check(t, err)
	_, err = b.Open(t.Context(), "/test-sign-in")
	check(t, err)
	return visitor{b, channel, at}
}

// everybody is one user of each role, and a resident with a history on the phone and at the kiosk.
func (h *history) everybody(t *testing.T) []visitor {
	station, patient := h.residents[0].home, h.residents[0].Actor
	all := []visitor{
		h.signIn(t, station.site, care.Desk, station.doctor),
		h.signIn(t, station.site, care.Kiosk, patient),
		h.signIn(t, h.county.site, care.Phone, patient),
	}
	seen := map[care.Role]bool{care.Doctor: true}
	for _, p := range demo.People() {
		if who := staff(p.Login); !seen[who.Role] {
			seen[who.Role] = true
			all = append(all, h.signIn(t, h.county.site, care.Portal, who))
		}
	}
	return all
}

// foundForm is where a user meets a form.
type foundForm struct {
	visitor
	address string
	form    *formclient.Form
}

func (f foundForm) action() string { return strings.TrimPrefix(f.form.Action, "/do/") }

// crawlPlan says where a crawl begins, and which links it follows.
type crawlPlan struct {
	starts     []string
	pages      []care.Page
	visitsEach int // how many addresses of one page it opens
}

// forms lists the forms with controls that the user meets.
func (v visitor) forms(t *testing.T, h *history) (found []foundForm) {
	plan := crawlPlan{
		starts:     []string{"/", "/identity/person/" + string(h.residents[0].ID)},
		pages:      slices.DeleteFunc(v.pages(h), func(p care.Page) bool { return p.Template == "" }), // downloads
		visitsEach: 3,
	}
	for _, p := range plan.pages {
		if !strings.Contains(p.Path, "{") {
			plan.starts = append(plan.starts, p.Path)
		}
	}
	seen := map[string]bool{}
	v.crawl(t, h, plan, func(l followedLink, p *formclient.Page) {
		for _, f := range p.Forms {
			key := fmt.Sprint(l.Href, f.Action, slices.Sorted(maps.Keys(entered(f))))
			if strings.HasPrefix(f.Action, "/do/") && len(entered(f)) > 0 && !seen[key] {
				seen[key] = true
				found = append(found, foundForm{v, p.URL.RequestURI(), f})
			}
		}
	})
	return found
}

// pages are those of the roster on the user's channel, without the home page.
func (v visitor) pages(h *history) (pages []care.Page) {
	for _, s := range h.servicesOn(v.channel) {
		for _, p := range s.Pages {
			if p.Channels.Has(v.channel) && p.Path != "/" {
				pages = append(pages, p)
			}
		}
	}
	return pages
}

type followedLink struct {
	formclient.Link
	from string // empty for a start
}

// crawl opens the starts, and follows their links, to which visit may add.
func (v visitor) crawl(t *testing.T, h *history, plan crawlPlan, visit func(followedLink, *formclient.Page)) {
	pages := http.NewServeMux()
	for _, p := range plan.pages {
		pages.Handle(p.Path, http.NotFoundHandler())
	}
	var queue []followedLink
	for _, start := range plan.starts {
		queue = append(queue, followedLink{Link: formclient.Link{Href: start}})
	}
	known, visits := map[string]bool{}, map[string]int{}
	for ; len(queue) > 0; queue = queue[1:] {
		address, err := url.Parse(queue[0].Href)
		if err != nil || !strings.HasPrefix(queue[0].Href, "/") || known[address.RequestURI()] {
			continue
		}
		_, pattern := pages.Handler(&http.Request{Method: http.MethodGet, URL: address})
		variant := fmt.Sprint(pattern, slices.Sorted(maps.Keys(address.Query())))
		if pattern == "" && address.Path != "/" || visits[variant] == plan.visitsEach {
			continue
		}
		known[address.RequestURI()] = true
		visits[variant]++
		h.now = h.now.Add(time.Second) // hosts limit requests a minute
		p, err := v.Open(t.Context(), address.RequestURI())
		check(t, err)
		if p.Status >= http.StatusInternalServerError {
			t.Errorf("%s on the %s: status %d", pattern, v.channel, p.Status)
		}
		visit(queue[0], p)
		for _, link := range p.Links {
			if strings.HasPrefix(link.Href, "?") {
				link.Href = p.URL.Path + link.Href
			}
			queue = append(queue, followedLink{link, address.RequestURI()})
		}
	}
}
