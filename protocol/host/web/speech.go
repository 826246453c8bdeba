package web

import (
	"bytes"
	"context"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol/cache"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/aloud"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/seal"
)

// Voice reads pages aloud.
type Voice interface {
	// Speech fills in what a page can say and hear; Source and Warning are the host's.
	Speech(*screen.Chrome) screen.Speech
	// Say makes a WAV recording of a text.
	Say(ctx context.Context, parts []aloud.Part, how screen.Voice) ([]byte, error)
	// Forget drops what was said to somebody who has gone.
	Forget()
}

const (
	soundPath = "/aloud/"
	warning   = "warning" // the sound before a session ends; it is the same for everybody
)

const (
	maxSaidBytes = 2 << 20
	saidAge      = 30 * time.Minute
)

// said holds the words of the latest pages, by names that nobody can guess, until the person leaves.
type said struct {
	pages *cache.Cache[string, words]

	mu         sync.Mutex
	latestName string
	latest     words // does not expire: a welcome page stays open for days
}

func newSaid() *said {
	return &said{pages: cache.New(maxSaidBytes, saidAge, cache.SizeOf[string, words])}
}

// words are what was sent. Most pages are never listened to, so it is parsed only on demand.
type words struct {
	html []byte
	lang screen.Lang
	how  screen.Voice
}

var formStep = regexp.MustCompile(`(?s)<form-step data-name="([a-z]+)"[^>]*>(.*?)</form-step>`)

// parts are what a page says, or the named step of a form that script shows one step at a time.
func (w words) parts(step string) []aloud.Part {
	html := w.html
	if step != "" {
		for _, m := range formStep.FindAllSubmatch(w.html, -1) {
			if string(m[1]) == step {
				html = m[2]
			}
		}
	}
	return aloud.Page(string(html), string(w.lang))
}

func (s *said) keep(name string, w words) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.latestName, s.latest = name, w
	s.pages.Set(name, w)
}

func (s *said) of(name string) (words, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if name == s.latestName {
		return s.latest, true
	}
	return s.pages.Get(name)
}

// ends reports whether a text was the last thing that was said.
func (s *said) ends(parts []aloud.Part) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.latestName != "" && strings.Contains(whole(s.latest.parts("")), whole(parts))
}

func whole(parts []aloud.Part) string {
	var b strings.Builder
	for _, p := range parts {
		b.WriteString(p.Text)
	}
	return b.String()
}

func (s *said) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.latestName, s.latest = "", words{}
	s.pages.Clear()
}

func (h *Host) offerSpeech(c *screen.Chrome) {
	if h.Voice == nil {
		return
	}
	c.Speech = h.Voice.Speech(c)
	c.Speech.Source = soundPath + h.Sessions.nonce() + ".wav"
	c.Speech.Warning = soundPath + warning + ".wav"
}

// keepWords remembers what a page says, word for word as it was sent.
func (h *Host) keepWords(page []byte, c screen.Chrome) {
	if h.Voice != nil && !c.Speech.Missing {
		h.said.keep(strings.TrimPrefix(c.Speech.Source, soundPath), words{page, c.Lang, c.Mode.Voice})
	}
}

// sound answers with what a page says. It is made when somebody listens.
func (h *Host) sound(w http.ResponseWriter, r *http.Request) {
	wanted, ok := h.said.of(r.PathValue("name"))
	parts, how := wanted.parts(r.URL.Query().Get("step")), wanted.how
	if r.PathValue("name") == warning+".wav" {
		mode, lang := lookOf(r)
		parts, how, ok = aloud.Say(h.Words.Text(lang, "您还在吗？请按“继续”，不然稍后会自动结束。"), string(lang)), mode.Voice, true
	}
	if !ok {
		http.NotFound(w, r)
		return
	}
	wav, err := h.Voice.Say(r.Context(), parts, how)
	if err != nil {
		if r.Context().Err() == nil {
			h.Log.Error("a page cannot be read aloud", "err", err)
		}
		http.Error(w, "no sound", http.StatusServiceUnavailable)
		return
	}
	sum := seal.Sum(wav)
	wav = sound.Synthetic(wav, sum.String()[:32])
	w.Header().Set("Content-Type", "audio/wav")
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(wav))
}

// Hush forgets what was said to somebody who has gone.
func (h *Host) Hush() {
	if h.Voice != nil {
		h.said.forget()
		h.Voice.Forget()
	}
}

// speak says a live region that has new words, where pages speak by themselves:
// whoever waits for a reading hears it.
func (s *stream) speak(region []byte) error {
	if s.host.Voice == nil {
		return nil
	}
	c := s.host.regionChrome(s.request, s.host.Sessions.Of(s.request))
	if c.Speech.Missing || !c.Mode.Speaks() {
		return nil
	}
	parts := aloud.Page(string(region), string(c.Lang))
	if len(parts) == 0 || s.host.said.ends(parts) {
		return nil
	}
	s.host.keepWords(region, c)
	return s.event(Event{ID: "voice", Template: "screen/spoken", Chrome: &c})
}

// Heard is the content of web/heard: what was understood of a recording.
type Heard struct {
	Title string
	Text  string
	Sure  bool // the one tile is pressed by itself
	Tiles screen.Tiles

	Transcript string // empty if the built-in command model answered
}

// LongestRecording is what a browser may send, in bytes: ten seconds in the best
// quality.
const LongestRecording = 1 << 20

// Part sends a piece of a page that script asked for, and says it.
func (h *Host) Part(w http.ResponseWriter, r *http.Request, template string, body any) {
	h.part(w, r, http.StatusOK, template, body)
}

func (h *Host) part(w http.ResponseWriter, r *http.Request, status int, template string, body any) {
	p := screen.Page{Chrome: h.chrome(r, h.Sessions.Of(r)), Body: body}
	var b bytes.Buffer
	if err := h.Screens.RenderPart(&b, template, p); err != nil {
		h.Log.Error("part cannot be rendered", "template", template, "err", err)
		http.Error(w, broken, http.StatusInternalServerError)
		return
	}
	h.keepWords(b.Bytes(), p.Chrome)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write(h.keyed(b.Bytes(), r.URL.Query().Get("at"))) // the reader may have gone
}
