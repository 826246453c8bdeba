package desk_test

import (
	"context"
	"crypto/rand"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/edge/clock"
	"xiangyi/edge/desk"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/speech"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

// room is a doctor in front of the desk's screen.
type room struct {
	clock *clock.Watch
	store *store.DB
	*testing.T
	engine *care.Engine
	desk   *desk.Desk
	cookie *http.Cookie
}

func open(t *testing.T) *room {
	t.Helper()
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Xiangyi()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	watch := clock.New(time.Now, func() time.Duration { return time.Since(began) })
	db, err := store.Open(store.Options{CoreOptions: store.CoreOptions{Disk: store.NewDisk(), Site: "v01", Rand: rand.Reader, Small: true,
		Keys:  seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}),
		Kinds: care.Kinds(services), Log: slog.New(slog.DiscardHandler)}, Now: watch.Now, Clock: watch.State, Ballast: -1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	photos, err := blobs.Open(blobs.Options{Dir: t.TempDir(), Keys: seal.Derived(seal.Secrets{}), Rand: rand.Reader, Now: time.Now, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	r := &room{T: t, store: db, clock: watch}
	if r.engine, err = care.NewEngine(db, care.AtStation, nil, services); err != nil {
		t.Fatal(err)
	}
	sessions := &web.Sessions{Cookie: "desk", Key: seal.Derive([]byte("test"), "sessions", nil), Rand: rand.Reader, Now: time.Now}
	if r.desk, err = desk.New(desk.Config{Clock: watch, Place: "青石村卫生站", Theme: screen.Xiangyi(), Fresh: func(context.Context) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: r.engine, Store: db, Roster: services, Screens: look.Screens, Words: look.Words, Static: look.Static, Sessions: sessions,
			Blobs: blobs.Named{Store: photos}, Terminal: "desk-1", Wait: 10 * time.Second, Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}}); err != nil {
		t.Fatal(err)
	}
	signedIn := httptest.NewRecorder()
	doctor := protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2}
	if err := sessions.Begin(signedIn, web.Session{Actor: doctor, Idle: time.Hour, Most: time.Hour}); err != nil {
		t.Fatal(err)
	}
	r.cookie = signedIn.Result().Cookies()[0]
	return r
}

func (r *room) ask(method, path, body string) string {
	r.Helper()
	q := httptest.NewRequest(method, path, strings.NewReader(body))
	if method == http.MethodPost && strings.HasPrefix(path, "/do/") {
		q.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	q.AddCookie(r.cookie)
	w := httptest.NewRecorder()
	r.desk.ServeHTTP(w, q)
	b, err := io.ReadAll(w.Result().Body)
	if err != nil {
		r.Fatal(err)
	}
	return string(b)
}

func (r *room) teach(command, words string, recording []byte, want string) {
	r.Helper()
	if got := r.ask(http.MethodPost, "/teach?"+url.Values{"command": {command}, "words": {words}}.Encode(), string(recording)); !strings.Contains(got, want) {
		r.Errorf("teaching %q is answered %s, want %s", words, got, want)
	}
}

func TestADoctorTeachesTheScreen(t *testing.T) {
	r := open(t)
	said, err := os.ReadFile("../kiosk/testdata/booking.wav")
	if err != nil {
		t.Fatal(err)
	}
	r.teach("booking", "睇症", said, "记住了")
	r.teach("", "睇症", said, "请先选这句话要办什么")
	r.teach("booking", "", said, "请写下这句话")
	r.teach("booking", "睇症", []byte("noise"), "读不出来")
	r.teach("booking", "睇症", sound.Sound{Rate: 16000, Samples: make([]int16, 16000)}.WAV(), "没有听到声音")

	known, err := speech.Heard(t.Context(), r.engine)
	if err != nil || len(known) != 1 || known[0].Words != "睇症" || len(known[0].Sound) != speech.SoundSize {
		t.Fatalf("the screen listens for %v, %v", known, err)
	}
	page := r.ask(http.MethodGet, speech.Path, "")
	_, id, found := strings.Cut(page, `name="id" value="`)
	if !found || !strings.Contains(page, "睇症") {
		t.Fatalf("the page does not list the phrase: %s", page)
	}
	id, _, _ = strings.Cut(id, `"`)
	r.ask(http.MethodPost, "/do/speech.forget", url.Values{"id": {id}}.Encode())
	if known, err = speech.Heard(t.Context(), r.engine); err != nil || len(known) != 0 {
		t.Errorf("after it was removed, the screen still listens for %v, %v", known, err)
	}
}
