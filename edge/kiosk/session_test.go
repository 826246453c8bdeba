package kiosk_test

import (
	"context"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

var (
	validCard   = identity.Card{Name: "张试用", Number: "990101198005161047", Sex: "2"}
	invalidCard = identity.Card{Name: "假校验", Number: "990101197001011056", Sex: "1"}
)

// tapReader is a model that never reports a card's removal.
type tapReader chan identity.Card

func (tapReader) Senses() bool { return false }

func (r tapReader) Poll(ctx context.Context) (identity.Card, bool, error) {
	select {
	case card := <-r:
		return card, true, nil
	case <-ctx.Done():
		return identity.Card{}, false, ctx.Err()
	}
}

// panel is a running kiosk with its browser's cookies.
type panel struct {
	*village
	jar   http.CookieJar
	cards tapReader
}

func atPanel(t *testing.T, test func(*panel)) {
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), screen.Themes(), nil)
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		jar, err := cookiejar.New(nil)
		if err != nil {
			t.Fatal(err)
		}
		p := &panel{openVillage(t, look), jar, make(tapReader)}
		defer p.db.Close()
		p.reader = p.cards
		defer p.serve()()
		test(p)
	})
}

// request posts the form, or gets the path if there is none. It takes a second.
func (p *panel) request(path string, form url.Values) *httptest.ResponseRecorder {
	ctx, cancel := context.WithTimeout(p.Context(), time.Second)
	defer cancel()
	r := httptest.NewRequestWithContext(ctx, http.MethodGet, "http://kiosk"+path, strings.NewReader(form.Encode()))
	if form != nil {
		r.Method = http.MethodPost
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for _, c := range p.jar.Cookies(r.URL) {
		r.AddCookie(c)
	}
	w := httptest.NewRecorder()
	p.kiosk.ServeHTTP(w, r)
	p.jar.SetCookies(r.URL, w.Result().Cookies())
	<-ctx.Done()
	return w
}

func (p *panel) shows(path, text string) bool {
	return strings.Contains(p.request(path, nil).Body.String(), text)
}

func (p *panel) tap(card identity.Card) {
	p.cards <- card
	synctest.Wait()
}

func (p *panel) openByDoctor() {
	p.vouch(p.resident(validCard.Name, validCard.Number), "")
	p.request("/arrived", nil)
}

func TestDeskAndKioskAgreeWhetherASessionIsOpen(t *testing.T) {
	for _, tt := range []struct {
		name string
		then func(*panel)
		open bool
	}{
		{"nothing", func(*panel) {}, true},
		{"opened twice", (*panel).openByDoctor, true},
		{"opened again after a timeout", func(p *panel) { time.Sleep(time.Hour); p.openByDoctor() }, true},
		{"refused card", func(p *panel) { p.tap(invalidCard) }, false},
		{"closed at the desk", func(p *panel) {
			p.act(doctor, "identity.close-kiosk", identity.AtTerminal{Terminal: terminal})
		}, false},
		{"idle", func(p *panel) { time.Sleep(90 * time.Second) }, false},
		{"only the stream reconnects", func(p *panel) {
			for range 2 {
				time.Sleep(45 * time.Second)
				p.request("/live/0/", nil)
			}
		}, false},
		{"slow reader in elder mode", func(p *panel) {
			p.request(screen.LookPath, url.Values{"elder": {"on"}})
			time.Sleep(140 * time.Second)
		}, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			atPanel(t, func(p *panel) {
				p.openByDoctor()
				tt.then(p)
				if got := p.shows("/", "张*用"); got != tt.open {
					p.Errorf("signed in: %v, want %v", got, tt.open)
				}
				p.isOpen(tt.open)
			})
		})
	}
}

func TestCardRefusalLastsOnePage(t *testing.T) {
	atPanel(t, func(p *panel) {
		p.tap(invalidCard)
		for _, want := range []bool{true, false} {
			if got := p.shows("/live/0/", "有一位不对"); got != want {
				p.Errorf("refusal shown: %v, want %v", got, want)
			}
			p.request("/", nil)
		}
	})
}

func TestEveryVisitorPageTimesOut(t *testing.T) {
	atPanel(t, func(p *panel) {
		if p.shows("/", "<idle-timer") {
			p.Error("the welcome page counts down")
		}
		for _, service := range serviceregistry.Services() {
			for _, page := range service.Pages {
				if !page.Channels.Has(care.Kiosk) {
					continue
				}
				html := p.request(page.Path, nil).Body.String()
				if strings.Contains(html, "<main") && !strings.Contains(html, "<idle-timer") {
					p.Errorf("%s stays for the next person", page.Path)
				}
				time.Sleep(time.Minute) // refusals are rate limited
			}
		}
	})
}
