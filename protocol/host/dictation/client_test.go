package dictation

import (
	"errors"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/codec/sound"
)

// tone is an 8 kHz recording whose first seconds are loud.
func tone(loud, seconds int) []byte {
	s := sound.Sound{Rate: 8000, Samples: make([]int16, seconds*8000)}
	for i := range loud * s.Rate {
		s.Samples[i] = int16(3000 * math.Sin(float64(i)/4))
	}
	return s.WAV()
}

func clientOf(t *testing.T, handler http.HandlerFunc) *Client {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	c, err := New(Config{URL: server.URL + "/v1/", Concurrency: 1})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestRequestFormatAndConcurrency(t *testing.T) {
	var c *Client
	c = clientOf(t, func(w http.ResponseWriter, r *http.Request) {
		file, _, err := r.FormFile("file")
		if err != nil {
			t.Error(err)
			return
		}
		wav, _ := io.ReadAll(file)
		if s, _ := sound.ReadWAV(wav); s.Rate != 16000 || r.URL.Path != "/v1/audio/transcriptions" ||
			r.FormValue("model") != "whisper-1" || r.FormValue("language") != "zh" {
			t.Errorf("got %s, %v, %d Hz", r.URL, r.Form, s.Rate)
		}
		if _, err := c.Transcribe(r.Context(), wav, "zh"); !errors.Is(err, ErrBusy) {
			t.Errorf("concurrent request: %v", err)
		}
		_, _ = io.WriteString(w, `{"text": " 頭暈，\u202e做過CT\n謝謝觀看!\n"}`)
	})
	for range 2 {
		if text, err := c.Transcribe(t.Context(), tone(1, 2), "zh"); text != "头晕，做过CT" || err != nil {
			t.Errorf("got %q, %v", text, err)
		}
	}
}

func TestBadRecordingsAreNotSent(t *testing.T) {
	c := clientOf(t, func(http.ResponseWriter, *http.Request) { t.Error("sent") })
	for i, row := range []struct {
		wav  []byte
		want error
	}{{nil, sound.ErrFormat}, {tone(0, 0), ErrSilent}, {tone(0, 2), ErrSilent}, {tone(2, 2), ErrSilent}, {tone(1, 31), ErrLong}} {
		if _, err := c.Transcribe(t.Context(), row.wav, "zh"); !errors.Is(err, row.want) {
			t.Errorf("%d: got %v, want %v", i, err, row.want)
		}
	}
}

func TestBadResponsesGiveNoText(t *testing.T) {
	for body, status := range map[string]int{
		`{"text": "头晕"}`: 500, "": 307, "头晕": 200, `{"error": "头晕"}`: 200, `{"text": " [BLANK_AUDIO]"}`: 200,
		`{"text": "…"}`: 200, `{"text": "` + strings.Repeat("头晕", maxRunes) + `"}`: 200,
	} {
		c := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/moved" {
				t.Error("followed a redirect")
			}
			w.Header().Set("Location", "/moved")
			w.WriteHeader(status)
			_, _ = io.WriteString(w, body)
		})
		if text, err := c.Transcribe(t.Context(), tone(1, 2), "zh"); text != "" || err == nil || strings.Contains(err.Error(), "头晕") {
			t.Errorf("%d %.30s: got %q, %v", status, body, text, err)
		}
	}
}

func TestRateLimitIsPerCaller(t *testing.T) {
	c, err := New(Config{URL: "http://127.0.0.1:8178"})
	if err != nil {
		t.Fatal(err)
	}
	now := time.Unix(1e9, 0)
	for i := range burst + 1 {
		if got := c.Allow("a", now); got != (i < burst) {
			t.Errorf("recording %d allowed: %v", i, got)
		}
	}
	if !c.Allow("b", now) || !c.Allow("a", now.Add(interval)) {
		t.Error("refused another caller, or the same one later")
	}
}

func TestInvalidConfig(t *testing.T) {
	for _, c := range []Config{{Model: "base"}, {URL: "localhost:8178"}, {URL: "http://asr.example"},
		{URL: "https://asr.example", Concurrency: -1}} {
		if _, err := New(c); err == nil {
			t.Errorf("accepted %+v", c)
		}
	}
}
