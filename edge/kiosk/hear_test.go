package kiosk_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/devices/voice"
	"xiangyi/devices/voicecommand"
	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/speech"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

// murmur is a speech program that says everything in a tenth of a second.
type murmur struct{}

func (murmur) Speak(context.Context, voice.Tongue, string, bool) (sound.Sound, error) {
	return sound.Sound{Rate: 22050, Samples: make([]int16, 2205)}, nil
}

// talking is a kiosk with a loudspeaker and a microphone, in front of a browser;
// opened hears which pages it loads.
func talking(t *testing.T) (address string, opened <-chan string) {
	t.Helper()
	metric := screen.Metric{WidthPx: 1080, WidthMM: 398}
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.Xiangyi()}, []screen.Metric{metric})
	if err != nil {
		t.Fatal(err)
	}
	v := openVillage(t, look)
	t.Cleanup(func() { v.db.Close() })
	k, err := kiosk.New(kiosk.Config{Place: "青石村卫生站", Theme: screen.Xiangyi(), Metric: metric, Speaker: &voice.Speaker{Engine: murmur{}},
		Fresh: func(context.Context) screen.Freshness { return screen.Freshness{} }, Log: slog.New(slog.DiscardHandler),
		Web: web.Config{Engine: v.engine, Store: v.db, Roster: serviceregistry.Services(), Screens: look.Screens, Words: look.Words, Static: look.Static,
			Sessions: &web.Sessions{Cookie: "kiosk", Key: seal.Derive([]byte("test"), "sessions", nil), Rand: rand.Reader, Now: time.Now},
			Terminal: terminal, Wait: time.Second, Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}})
	if err != nil {
		t.Fatal(err)
	}
	pages := make(chan string, 100)
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		k.ServeHTTP(w, r)
		pages <- r.Method + " " + r.URL.Path
	}))
	t.Cleanup(func() { k.Close(); s.Close() })
	return s.URL, pages
}

func await(t *testing.T, opened <-chan string, want string) {
	t.Helper()
	late := time.After(time.Minute)
	for seen := []string{}; ; {
		select {
		case page := <-opened:
			if page == want {
				return
			}
			seen = append(seen, page)
		case <-late:
			t.Fatalf("%s was not opened; opened were %q", want, seen)
		}
	}
}

func TestSayingItOpensThePage(t *testing.T) {
	booking, err := filepath.Abs("testdata/booking.wav")
	if err != nil {
		t.Fatal(err)
	}
	reports := filepath.Join(t.TempDir(), "reports.wav")
	if err := os.WriteFile(reports, says(t, "打印报告"), 0o600); err != nil {
		t.Fatal(err)
	}
	for file, page := range map[string]string{booking: "GET /appointment", reports: "GET /report"} {
		address, opened := talking(t)
		tab := webtest.Browser(t, 1080, 1920, webtest.Hearing(file))
		webtest.Open(t, tab, address)
		webtest.Clean(t, tab)
		webtest.Eval[bool](t, tab, `(document.querySelector('[data-talk]').click(), true)`)
		await(t, opened, "POST /hear")
		await(t, opened, page)
	}
}

// says is a phrase in a voice that the ear was not taught with, with a pause behind
// it: a browser's microphone begins anew at the end.
func says(t *testing.T, text string) []byte {
	t.Helper()
	path, err := exec.LookPath("espeak-ng")
	if err != nil && os.Getenv("REQUIRE_BROWSER") == "" {
		t.Skip("not installed: espeak-ng")
	}
	c := exec.Command(path, "-v", "cmn-latn-pinyin+f3", "-s", "150", "--stdin", "--stdout")
	c.Stdin = strings.NewReader(text)
	out, err := c.Output()
	if err != nil {
		t.Fatal(err)
	}
	s, err := sound.ReadWAV(out)
	if err != nil {
		t.Fatal(err)
	}
	quiet := make([]int16, s.Rate)
	s.Samples = slices.Concat(quiet, s.Samples, quiet, quiet)
	return s.WAV()
}

func TestEveryPageOpensByARecording(t *testing.T) {
	address, _ := talking(t)
	for text, page := range map[string]string{"我要挂号": "/appointment", "我的预约": "/appointment/mine", "我的通知": "/appointment/notices",
		"量血压": "/exam", "打印报告": "/report", "我的资料": "/identity/me", "核对报告真假": "/verify", "我要投诉": "/safety/mine"} {
		answer, err := http.Post(address+"/hear?at=/", "audio/wav", bytes.NewReader(says(t, text)))
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(answer.Body)
		answer.Body.Close()
		if err != nil || !strings.Contains(string(body), "data-open") || !strings.Contains(string(body), `href="`+page+`"`) {
			t.Errorf("%s is to open %s: %s, %v", text, page, body, err)
		}
	}
}

func TestEveryEntryCanBeSpoken(t *testing.T) {
	known := map[string]bool{}
	for _, p := range voicecommand.Phrases() {
		known[string(p.Command)] = true
	}
	for _, c := range speech.Commands {
		if !known[c.Name] {
			t.Errorf("a station can teach %q, which the kiosk does not know", c.Name)
		}
		delete(known, c.Name)
	}
	for c := range known {
		t.Errorf("a station cannot teach %q: care/service/operations/speech does not list it", c)
	}
	spoken, there := kiosk.Spoken(), map[string]bool{}
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			there[p.Path] = there[p.Path] || p.Channels.Has(care.Kiosk)
			if p.Entry != nil && p.Channels.Has(care.Kiosk) && !slices.Contains(spoken, p.Path) && unspoken[p.Path] == "" {
				t.Errorf("nobody can say that %s (%s) is to be opened: give it a command in edge/kiosk/hear.go and phrases in devices/voicecommand, or a reason here", p.Path, p.Title)
			}
		}
	}
	for _, path := range spoken {
		if !there[path] {
			t.Errorf("a command opens %s, which is no page of the kiosk", path)
		}
	}
}

const byTranscript = "opened by its label through a transcription server: TestCommandsPreferTheTranscript"

// unspoken are entries of the kiosk that no built-in command opens, and why.
var unspoken = map[string]string{
	"/privacy":            "it is read, not done: the page reads itself aloud",
	"/identity/me/helper": byTranscript,
	"/advice":             byTranscript,
	"/consult":            byTranscript,
	"/consult/mine":       byTranscript,
	"/consult/renewal":    byTranscript,
	"/lecture":            byTranscript,
	"/order":              byTranscript,
	"/checkup":            byTranscript,
	"/payment":            byTranscript,
	"/referral":           byTranscript,
	"/triage":             byTranscript,
	"/triage/todo":        byTranscript,
}

func TestWhatIsNotUnderstoodIsSaidSo(t *testing.T) {
	address, _ := talking(t)
	for name, recording := range map[string][]byte{
		"没有听到声音":     sound.Sound{Rate: 16000, Samples: make([]int16, 16000)}.WAV(),
		"麦克风的声音读不出来": []byte("no recording"),
	} {
		answer, err := http.Post(address+"/hear?at=/", "audio/wav", strings.NewReader(string(recording)))
		if err != nil {
			t.Fatal(err)
		}
		body := make([]byte, 4096)
		n, _ := answer.Body.Read(body)
		answer.Body.Close()
		if !strings.Contains(string(body[:n]), name) || strings.Contains(string(body[:n]), "data-open") {
			t.Errorf("want %s, answered %s", name, body[:n])
		}
	}
}
