package kiosk_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/face"
	"xiangyi/devices/fingerprint"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

// plugged is a simulated instrument behind a line.
func plugged(t *testing.T, serve func(io.ReadWriter) error) net.Conn {
	near, far := net.Pipe()
	go func() { _ = serve(far) }() // ends with the pipe
	t.Cleanup(func() { far.Close() })
	return near
}

func (v *village) act(who protocol.Actor, name protocol.ActionName, in any) {
	v.Helper()
	raw, err := protocol.Encode(in)
	if err == nil {
		_, err = v.engine.Do(context.Background(), care.Request{Actor: who, Name: name, Input: raw})
	}
	if err != nil {
		v.Fatalf("%s: %v", name, err)
	}
	synctest.Wait()
}

// get asks for a page as the screen's browser does, and gives where it leads.
func (v *village) get(path string) (to string) {
	v.Helper()
	w := httptest.NewRecorder()
	r := httptest.NewRequest(http.MethodGet, path, nil)
	r.Header.Set("Accept", "text/html")
	v.kiosk.ServeHTTP(w, r)
	synctest.Wait()
	if w.Code != http.StatusOK && w.Code != http.StatusSeeOther {
		v.Errorf("%s: %d", path, w.Code)
	}
	return w.Header().Get("Location")
}

// arrives reports whether the screen's browser is let in as somebody.
func (v *village) arrives() bool {
	v.Helper()
	w := httptest.NewRecorder()
	v.kiosk.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/arrived?back=%2Fidentity%2Fme", nil))
	return slices.ContainsFunc(w.Result().Cookies(), func(c *http.Cookie) bool { return strings.Contains(c.Name, "kiosk") && c.MaxAge >= 0 && c.Value != "" })
}

func TestWhoIsKnownByTheirBodySignsInWhenTheyAsk(t *testing.T) {
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.ThemeNamed("xiangyi")}, []screen.Metric{{WidthPx: 1080, WidthMM: 398}})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range []protocol.Method{care.ByFinger, care.ByFace} {
		synctest.Test(t, func(t *testing.T) {
			finger, camera := &fingerprint.Simulated{}, &face.Simulated{}
			appears, open := finger.Lay, func() devices.Recogniser { return fingerprint.Open(plugged(t, finger.Serve)) }
			purpose := care.ConsentFinger
			if m == care.ByFace {
				appears, open, purpose = camera.Show, func() devices.Recogniser { return face.Open(plugged(t, camera.Serve)) }, care.ConsentFace
			}
			v := openVillage(t, look)
			defer v.db.Close()
			v.knows = map[protocol.Method]devices.Recogniser{m: open()}
			defer v.serve()()
			id := v.resident("王样例", "990101195003071028")
			gran := protocol.Actor{ID: id, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: terminal}
			s, err := identity.ByCard(context.Background(), v.engine, terminal, identity.Card{Name: "王样例", Number: "990101195003071028", Sex: "2"})
			if err != nil || s.Actor != gran {
				t.Fatalf("%+v, %v", s.Actor, err)
			}
			v.act(gran, "identity.consent", identity.Agreement{Person: id, Purpose: purpose, Version: "2026-12-17"})
			appears("gran")
			v.act(gran, "identity.enrol-trait", identity.OwnTrait{Person: id, Method: m})
			time.Sleep(5 * time.Second)

			v.get("/") // she stands there, and asked for nothing
			time.Sleep(5 * time.Second)
			if v.arrives() {
				t.Error("somebody is signed in who did not ask for it")
			}
			appears("a neighbour")
			v.get(identity.TraitPath(m))
			time.Sleep(5 * time.Second)
			if v.arrives() {
				t.Error("a stranger is signed in")
			}
			appears("gran")
			v.get(identity.TraitPath(m))
			time.Sleep(5 * time.Second)
			if !v.arrives() {
				t.Error("she is not recognised")
			}
			v.act(gran, "identity.withdraw", identity.Withdrawal{Person: id, Purpose: purpose})
			time.Sleep(5 * time.Second)
			if len(finger.Knows())+len(camera.Knows()) != 0 {
				t.Error("the instrument still knows who took the consent back")
			}
			before := camera.Looks()
			v.get("/")
			time.Sleep(10 * time.Minute)
			if camera.Looks() != before {
				t.Error("the camera looks while nobody asked it to")
			}
		})
	}
}

// held is a scanner before which papers are held.
type held chan string

func (h held) Next(ctx context.Context) (string, error) {
	select {
	case code := <-h:
		return code, nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

func TestAPapersCodeTurnsTheOpenPage(t *testing.T) {
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.ThemeNamed("xiangyi")}, []screen.Metric{{WidthPx: 1080, WidthMM: 398}})
	if err != nil {
		t.Fatal(err)
	}
	for code, want := range map[string]string{
		"xiangyi:appointment/v01.7":                     `href="/appointment/mine/v01.7"`,
		"https://health.example/verify?code=0123ABCD":   `href="/verify?code=0123ABCD"`,
		"/verify?code=0123ABCD":                         `href="/verify?code=0123ABCD"`,
		"https://evil.example/appointment/mine/v01.7":   "这个码在这里用不了",
		"xiangyi:appointment/../identity/consent?ask=1": "这个码在这里用不了",
		"440000A0123456789012345678BC":                  "这个码在这里用不了", // an insurance code
	} {
		synctest.Test(t, func(t *testing.T) {
			v, papers := openVillage(t, look), make(held)
			defer v.db.Close()
			v.scanner = papers
			defer v.serve()()
			ctx, cancel := context.WithCancel(t.Context())
			w, gone := httptest.NewRecorder(), make(chan struct{})
			go func() { // the page that stands open
				defer close(gone)
				v.kiosk.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/live/0/", nil).WithContext(ctx))
			}()
			synctest.Wait()
			papers <- code
			synctest.Wait()
			cancel()
			<-gone
			if says := w.Body.String(); !strings.Contains(says, want) {
				t.Errorf("%s: the page hears %s", code, says)
			}
		})
	}
}
