package locked

import (
	"crypto/rand"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/edge/unlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/web/webtest"
)

func lockedRoom(t *testing.T) (*room, *keystore.Key) {
	t.Helper()
	s, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	waiting, err := Waiting(t.TempDir(), s, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := Config{
		Safe:    s,
		County:  &unlock.Asker{},
		Place:   "青石村卫生站",
		Address: screen.Address{Name: "青石村卫生站", Street: "示范县青石镇青石村 1 号"},
		Now:     time.Now,
		Rand:    rand.Reader,
		Log:     slog.New(slog.DiscardHandler),
	}
	return &room{Config: c, waiting: waiting, opened: make(chan struct{})}, key
}

func TestCallBecomesOneAlarmWithItsSignAndTime(t *testing.T) {
	r, key := lockedRoom(t)
	r.call("RF02")
	r.call("")
	stored, err := os.ReadFile(callsPath(r.waiting))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(stored), "RF02") {
		t.Error("the sign is stored in clear")
	}
	site := caretest.New(t, alarm.Service(nil)).Station("v01")
	for range 2 { // the power fails before the file is removed
		if err := os.WriteFile(callsPath(r.waiting), stored, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := RaiseCalls(t.Context(), r.waiting, key, site.Engine, "v01-kiosk", time.Now()); err != nil {
			t.Fatal(err)
		}
	}
	var tasks []care.Found[care.Task]
	site.Look(func(r protocol.Reader) (err error) {
		tasks, err = care.All(r, care.TaskKind, care.TasksByAbout.Where("v01-kiosk"))
		return err
	})
	if len(tasks) != 1 {
		t.Fatalf("%d alarms, want 1", len(tasks))
	}
	if sign := tasks[0].Value.Sign(); !strings.Contains(sign, care.SignOf("RF02")) || !strings.Contains(sign, screen.Stamp(r.bell.Called)) {
		t.Errorf("the alarm says %q", sign)
	}
	if left, _ := readCalls(r.waiting, time.Now()); !left.Called.IsZero() {
		t.Error("the call would ring again after the next power cut")
	}
}

// countBells stands in for the loudspeaker.
const countBells = `(() => {
	AudioContext.prototype.resume = async () => {};
	Object.defineProperty(BaseAudioContext.prototype, 'state', {get: () => 'running'});
	AudioBufferSourceNode.prototype.start = () => { window.bells++; };
	return window.bells = 0;
})()`

func TestLockedKioskGivesFirstAidAndRings(t *testing.T) {
	for lang, step := range map[screen.Lang]string{screen.Chinese: "不要自己开车", screen.English: "drive"} {
		r, _ := lockedRoom(t)
		kioskPage, deskPage, err := r.pages()
		if err != nil {
			t.Fatal(err)
		}
		kioskServer, deskServer := httptest.NewServer(kioskPage), httptest.NewServer(deskPage)
		t.Cleanup(kioskServer.Close)
		t.Cleanup(deskServer.Close)
		check := func(tab webtest.Tab, name string) {
			t.Helper()
			webtest.Clean(t, tab)
			if dir := os.Getenv("SHOTS"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, "locked-"+name+"-"+string(lang)+".png"))
			}
		}
		kiosk := webtest.Browser(t, 1080, 1920)
		webtest.Open(t, kiosk, kioskServer.URL)
		if lang == screen.English {
			webtest.Follow(t, kiosk, `document.querySelector('.switches [value=en]').click()`)
		}
		check(kiosk, "kiosk")
		desk := webtest.Window(t, kiosk, 1366, 768)
		webtest.Open(t, desk, deskServer.URL)
		webtest.Eval[int](t, desk, countBells)

		webtest.Follow(t, kiosk, `document.querySelector('[name=flag][value=RF02]').form.submit()`)
		webtest.Eval[int](t, kiosk, countBells)
		webtest.Await(t, kiosk, `window.bells > 0 && document.querySelector('.emergency').innerText.includes('`+step+`')`)
		check(kiosk, "first-aid")
		webtest.Await(t, desk, `window.bells > 0 && !!document.querySelector('[action="/quiet"]')`)
		check(desk, "desk")

		webtest.Follow(t, desk, `document.querySelector('[action="/quiet"]').submit()`)
		webtest.Await(t, kiosk, `!document.querySelector('[data-rings]')`)
		r.criticalReading()
		webtest.Await(t, desk, `!!document.querySelector('[data-rings]')`)
	}
}
