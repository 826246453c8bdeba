package kiosk_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"flag"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unicode"

	"xiangyi/devices/voice"
	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/web"
)

var (
	asrURL        = flag.String("asr", "", "URL of a real transcription server, for the TestReal tests")
	asrRecordings = flag.String("recordings", "", "folder of Mandarin recordings, see docs/reference/kiosk.md#speech")
	speechPanel   = screen.Metric{WidthPx: 1080, WidthMM: 398}
)

// speechFixture is a kiosk with a scripted transcription server.
type speechFixture struct {
	*caretest.World
	site       *caretest.Site
	kiosk      *kiosk.Kiosk
	transcript atomic.Value // the server's next answer; "" makes it fail
	language   atomic.Value // of its last request
}

func newSpeechFixture(t *testing.T) *speechFixture { return speechFixtureOf(t, dictation.Config{}) }

// speechFixtureOf uses the scripted server unless config names another.
func speechFixtureOf(t *testing.T, config dictation.Config) *speechFixture {
	services := serviceregistry.Services()
	f := &speechFixture{World: caretest.New(t, services...)}
	f.site = f.Station("v01")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		f.language.Store(r.FormValue("language"))
		if f.transcript.Load() == "" {
			w.WriteHeader(http.StatusInternalServerError)
		}
		_ = json.NewEncoder(w).Encode(map[string]any{"text": f.transcript.Load()})
	}))
	t.Cleanup(server.Close)
	config.URL = cmp.Or(config.URL, server.URL)
	client, err := dictation.New(config)
	if err != nil {
		t.Fatal(err)
	}
	look, err := web.LoadLook(serviceregistry.Screens(services), screen.Themes(), []screen.Metric{speechPanel})
	if err != nil {
		t.Fatal(err)
	}
	log := slog.New(slog.DiscardHandler)
	f.kiosk, err = kiosk.New(kiosk.Config{
		Transcriber: client, Speaker: &voice.Speaker{Engine: murmur{}}, Theme: screen.Xiangyi(), Metric: speechPanel, Log: log,
		Fresh: func(context.Context) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: f.site.Engine, Store: f.site.Model, Roster: services, Screens: look.Screens, Words: look.Words,
			Static: look.Static, Sessions: &web.Sessions{Cookie: "kiosk", Rand: rand.Reader, Now: f.Now},
			Terminal: terminal, Wait: time.Minute, Now: f.Now, Rand: rand.Reader, Log: log},
	})
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func postRecording(h http.Handler, path string, wav []byte) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodPost, path, bytes.NewReader(wav)))
	return w
}

func readRecording(t *testing.T, path string) []byte {
	wav, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return wav
}

var tileLabel = regexp.MustCompile(`class="tile-label">([^<]*)`)

// command returns the labels of the buttons that the kiosk answers with, and whether it presses the first itself.
func (f *speechFixture) command(wav []byte, transcript string) (labels []string, sure bool) {
	f.Advance(time.Minute)
	f.transcript.Store(transcript)
	html := postRecording(f.kiosk, "/hear?at=/", wav).Body.String()
	for _, m := range tileLabel.FindAllStringSubmatch(html, -1) {
		labels = append(labels, m[1])
	}
	return labels, strings.Contains(html, "data-open")
}

func TestCommandsPreferTheTranscript(t *testing.T) {
	f, wav := newSpeechFixture(t), readRecording(t, "testdata/booking.wav")
	for _, row := range []struct {
		transcript, label string
		sure              bool
	}{
		{"", "挂号", true}, // the server fails and the built-in model answers
		{"請幫我打印報告。", "报告", true},
		{"打印爆告", "报告", true},
		{"Print my report, please.", "报告", true},
		{"救命！救命啊！", "呼叫村医", true},
		{"打应包到", "报告", false},
		{"不要打印报告", "报告", false},
		{"反悔", "返回", false},
		{"也许", "挂号", false}, // the built-in model's guess is only offered
		{"我胸口痛，喘不上气", "呼叫村医", false},
	} {
		labels, sure := f.command(wav, row.transcript)
		if len(labels) == 0 || !strings.Contains(labels[0], row.label) || sure != row.sure {
			t.Errorf("%+v: got %q, sure %v", row, labels, sure)
		}
	}
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			if p.Entry == nil || !p.Channels.Has(care.Kiosk) || slices.Contains(kiosk.Spoken(), p.Path) {
				continue
			}
			if labels, _ := f.command(wav, p.Entry.Label); !slices.Contains(labels, p.Entry.Label) {
				t.Errorf("menu entry %s: got %q", p.Entry.Label, labels)
			}
		}
	}
}

func TestDictationLimits(t *testing.T) {
	f, wav := newSpeechFixture(t), readRecording(t, "testdata/booking.wav")
	f.transcript.Store("")
	for want, body := range map[int][]byte{400: nil, 413: make([]byte, web.LongestRecording+1), 422: wav[:200], 503: wav} {
		if got := postRecording(f.kiosk, "/dictate", body); got.Code != want {
			t.Errorf("got %d, want %d", got.Code, want)
		}
	}
	for range 16 {
		postRecording(f.kiosk, "/dictate", nil)
	}
	if got := postRecording(f.kiosk, "/dictate", wav); got.Code != 429 || got.Header().Get("Retry-After") == "" {
		t.Errorf("21st recording: %d, %v", got.Code, got.Header())
	}
}

// TestRealTranscription compares the kiosk with and without a real server. Each recording is transcribed once and the
// text replayed to the kiosk, so the command timeout does not affect the counts.
func TestRealTranscription(t *testing.T) {
	if *asrURL == "" {
		t.Skip("needs -asr and -recordings")
	}
	files, _ := filepath.Glob(filepath.Join(*asrRecordings, "*", "*.wav"))
	server, err := dictation.New(dictation.Config{URL: *asrURL})
	if err != nil || len(files) == 0 {
		t.Fatalf("%d recordings, %v", len(files), err)
	}
	f, counts := newSpeechFixture(t), map[string]int{}
	for _, file := range files {
		wav, said := readRecording(t, file), strings.TrimSuffix(filepath.Base(file), ".wav")
		text, err := server.Transcribe(t.Context(), wav, "zh")
		if err != nil && err != dictation.ErrSilent {
			t.Fatal(err)
		}
		group, want := "other", ""
		if labels, isCommand := f.command(wav, said); !slices.Contains([]string{"none", "text"}, filepath.Base(filepath.Dir(file))) {
			if !isCommand {
				t.Fatalf("%s is not named after a command phrase", file)
			}
			group, want = "commands", labels[0]
		}
		counts[group]++
		if strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.In(r, unicode.P, unicode.Z) }), "") == said {
			counts[group+"/verbatim"]++
		}
		for engine, transcript := range map[string]string{"server": text, "built-in": ""} {
			labels, sure := f.command(wav, transcript)
			outcome := map[[2]bool]string{{true, true}: "run", {true, false}: "wrong", {false, true}: "offered",
				{false, false}: "nothing"}[[2]bool{sure, slices.Contains(labels, want)}]
			counts[group+"/"+engine+"/"+outcome]++
		}
		t.Logf("%s: %s", said, text)
	}
	t.Log(counts)
	useful := func(engine string) int {
		return counts["commands/"+engine+"/run"] + counts["commands/"+engine+"/offered"] - counts["other/"+engine+"/wrong"]
	}
	if counts["commands/verbatim"]+counts["other/verbatim"] == 0 || useful("server") < useful("built-in") {
		t.Error("the server is no improvement on the built-in model")
	}
}
