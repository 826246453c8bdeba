package serviceregistry_test

import (
	"crypto/rand"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

var (
	tileLink     = regexp.MustCompile(`<a class="tile[^"]*" href="([^"]+)"`)
	nextPageLink = regexp.MustCompile(`<a class="button" href="([^"]+)" rel="next"`)
)

// The menu is that of the real host, as a visitor sees it.
func TestKioskMenuStartsWithTheMainFunctionsAndReachesEveryEntry(t *testing.T) {
	services := serviceregistry.Services()
	first := []string{
		"/consult/renewal", "/consult", "/appointment", "/exam", "/report", "/triage",
		"/order", "/advice", "/?group=more",
	}
	for _, elder := range []bool{false, true} {
		kiosk := kioskHost(t, services, elder)
		if got, _ := menuPage(t, kiosk, "/"); !slices.Equal(got, first) {
			t.Errorf("elder mode %t: the first page has %v, want %v", elder, got, first)
		}
		reached := menuLeaves(t, kiosk, "/")
		for _, path := range kioskEntries(services) {
			if !slices.Contains(reached, path) {
				t.Errorf("elder mode %t: no tile leads to %s", elder, path)
			}
		}
	}
}

// An entry with a service item is a function of the standard, and its label is the standard's name.
func TestEveryFunctionIsNamedOnTheHomePageOrOneTapFromIt(t *testing.T) {
	services := serviceregistry.Services()
	for _, elder := range []bool{false, true} {
		kiosk, pages := kioskHost(t, services, elder), httptest.NewRecorder()
		for _, address := range []string{"/", "/?group=more"} {
			kiosk.ServeHTTP(pages, httptest.NewRequest(http.MethodGet, address, nil))
		}
		for _, s := range services {
			for _, p := range s.Pages {
				function := p.Entry != nil && p.Entry.Item != "" && p.Channels.Has(care.Kiosk)
				if function && !strings.Contains(pages.Body.String(), ">"+p.Entry.Label+"<") {
					t.Errorf("elder mode %t: no tile is named %s", elder, p.Entry.Label)
				}
			}
		}
	}
}

func kioskEntries(services []care.Service) (paths []string) {
	for _, s := range services {
		for _, p := range s.Pages {
			if p.Entry != nil && p.Channels.Has(care.Kiosk) &&
				(p.Entry.Roles == nil || slices.Contains(p.Entry.Roles, care.Resident)) {
				paths = append(paths, p.Path)
			}
		}
	}
	return paths
}

func kioskHost(t *testing.T, services []care.Service, elder bool) http.Handler {
	t.Helper()
	look, err := web.LoadLook(serviceregistry.Screens(services), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	w := caretest.New(t, services...)
	station := w.Station("v01")
	host, err := web.New(web.Config{
		Channel: care.Kiosk, Engine: station.Engine, Store: station.Model, Roster: services,
		Screens: look.Screens, Words: look.Words, Static: look.Static,
		Sessions: &web.Sessions{Cookie: "kiosk", Rand: rand.Reader, Now: w.Now},
		Now:      w.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Mode.Elder = elder },
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { host.Close() })
	return host
}

// menuPage returns where the tiles of a page lead, and the address of the next page if there is one.
func menuPage(t *testing.T, kiosk http.Handler, address string) (tiles []string, next string) {
	t.Helper()
	page := httptest.NewRecorder()
	kiosk.ServeHTTP(page, httptest.NewRequest(http.MethodGet, address, nil))
	if page.Code != http.StatusOK {
		t.Fatalf("%s: status %d", address, page.Code)
	}
	for _, m := range tileLink.FindAllStringSubmatch(page.Body.String(), -1) {
		tiles = append(tiles, html.UnescapeString(m[1]))
	}
	if m := nextPageLink.FindStringSubmatch(page.Body.String()); m != nil {
		next = html.UnescapeString(m[1])
	}
	return tiles, next
}

// menuLeaves follows groups and next pages, and returns the tiles that lead to a service.
func menuLeaves(t *testing.T, kiosk http.Handler, address string) (leaves []string) {
	for address != "" {
		var tiles []string
		tiles, address = menuPage(t, kiosk, address)
		for _, tile := range tiles {
			if strings.HasPrefix(tile, "/?group=") {
				leaves = append(leaves, menuLeaves(t, kiosk, tile)...)
			} else {
				leaves = append(leaves, tile)
			}
		}
	}
	return leaves
}
