package kiosk_test

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/devices"
	"xiangyi/edge/kiosk"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

const terminal = care.ID("v01-kiosk")

var doctor = protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "v01-desk"}

// village is a station of which only the records and the kiosk run.
type village struct {
	*testing.T
	look    *web.Look
	db      *store.DB
	engine  *care.Engine
	knows   map[protocol.Method]devices.Recogniser
	kiosk   http.Handler
	scanner kiosk.Scanner
	reader  kiosk.Reader
	line    func() bool
}

func openVillage(t *testing.T, look *web.Look) *village {
	t.Helper()
	v := &village{T: t, look: look}
	services := serviceregistry.Services()
	var err error
	if v.db, err = store.Open(store.Options{CoreOptions: store.CoreOptions{Disk: store.NewDisk(), Site: "v01", Rand: rand.Reader, Small: true,
		Keys:  seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}),
		Kinds: care.Kinds(services), Log: slog.New(slog.DiscardHandler)}, Now: time.Now, Ballast: -1}); err != nil {
		t.Fatal(err)
	}
	if v.engine, err = care.NewEngine(v.db, care.AtStation, nil, services); err != nil {
		t.Fatal(err)
	}
	return v
}

// serve runs the kiosk; the function that it gives ends it.
func (v *village) serve() (stop func()) {
	v.Helper()
	k, err := kiosk.New(kiosk.Config{Knows: v.knows, Scanner: v.scanner, Line: v.line, Place: "青石村卫生站", Theme: screen.ThemeNamed("xiangyi"), Metric: screen.Metric{WidthPx: 1080, WidthMM: 398},
		Reader: v.reader,
		Fresh:  func(context.Context) screen.Freshness { return screen.Freshness{} }, Log: slog.New(slog.DiscardHandler),
		Web: web.Config{Engine: v.engine, Store: v.db, Roster: serviceregistry.Services(), Screens: v.look.Screens, Words: v.look.Words, Static: http.NotFoundHandler(),
			Sessions: &web.Sessions{Cookie: "kiosk", Key: seal.Derive([]byte("test"), "sessions", nil), Rand: rand.Reader, Now: time.Now},
			Terminal: terminal, Wait: time.Second, Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}})
	if err != nil {
		v.Fatal(err)
	}
	v.kiosk = k
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- k.Run(ctx) }()
	synctest.Wait()
	return func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			v.Errorf("the kiosk ended: %v", err)
		}
		k.Close()
	}
}

func (v *village) resident(name, number string) care.ID {
	v.Helper()
	s, err := identity.ByCard(context.Background(), v.engine, "v01-desk", identity.Card{Name: name, Number: number, Sex: "2"})
	if err != nil {
		v.Fatal(err)
	}
	return s.Actor.ID
}

// vouch is the doctor opening the kiosk for somebody; code is why it is refused.
func (v *village) vouch(person care.ID, code protocol.Code) {
	v.Helper()
	input, err := protocol.Encode(identity.Vouching{Person: person, Terminal: terminal})
	if err != nil {
		v.Fatal(err)
	}
	_, err = v.engine.Do(context.Background(), care.Request{Actor: doctor, Name: "identity.vouch", Input: input})
	got := protocol.Code("")
	if r, ok := protocol.AsRefusal(err); ok {
		got = r.Code
	} else if err != nil {
		v.Fatal(err)
	}
	if got != code {
		v.Errorf("vouching is answered %q, want %q", got, code)
	}
	synctest.Wait()
}

func (v *village) isOpen(want bool) {
	v.Helper()
	s, err := identity.State(context.Background(), v.engine, terminal)
	if err != nil || s.Open != want {
		v.Errorf("open for somebody: %v, %v; want %v", s.Open, err, want)
	}
}

func TestAScreenThatNobodyCameToIsFreeAgain(t *testing.T) {
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.ThemeNamed("xiangyi")}, []screen.Metric{{WidthPx: 1080, WidthMM: 398}})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		v := openVillage(t, look)
		defer v.db.Close()
		gran, uncle := v.resident("王样例", "990101195003071028"), v.resident("李样本", "990101196211201012")

		stop := v.serve()
		v.vouch(gran, "")
		v.isOpen(true)
		v.vouch(uncle, "terminal-busy")
		time.Sleep(31 * time.Second)
		synctest.Wait()
		v.isOpen(false) // she did not come
		v.vouch(uncle, "")
		v.isOpen(true)

		stop() // the program ends before he comes
		defer v.serve()()
		v.isOpen(false)
		v.vouch(gran, "")
		v.isOpen(true)
	})
}

// The program is killed while somebody reads their report, and starts again. Their session is over; so is their page.
func TestWhatSomebodyReadLeavesTheScreenWithTheirSession(t *testing.T) {
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.ThemeNamed("xiangyi")}, []screen.Metric{{WidthPx: 1080, WidthMM: 398}})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		v := openVillage(t, look)
		defer v.db.Close()
		stop := v.serve()
		v.vouch(v.resident("王样例", "990101195003071028"), "")
		w := httptest.NewRecorder()
		v.kiosk.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/arrived?back=%2Freport", nil))
		hers := w.Result().Cookies()
		leads := func(from, to string) bool {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			r, w := httptest.NewRequestWithContext(ctx, http.MethodGet, "/live/0"+from, nil), httptest.NewRecorder()
			for _, c := range hers {
				r.AddCookie(c)
			}
			v.kiosk.ServeHTTP(w, r)
			return strings.Contains(w.Body.String(), `data-go href="`+to+`"`)
		}
		if len(hers) == 0 || leads("/report", "/") {
			t.Fatal("she does not stay on her page")
		}
		stop()
		time.Sleep(time.Second)
		defer v.serve()()
		if !leads("/report", "/") {
			t.Error("her page stays on the screen")
		}
		if again := "/identity/signin/card?back=%2Fidentity%2Fme%2Fhelper"; !leads(again, again) {
			t.Error("the page that asks for her card again forgets where she was going")
		}
	})
}
