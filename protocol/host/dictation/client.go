// Package dictation turns recordings into text through a self-hosted server that implements
// POST /v1/audio/transcriptions. It stores and logs neither audio nor text.
package dictation

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/ratelimit"
)

const (
	maxSeconds  = 30 // Whisper's window
	maxResponse = 64 << 10
	sampleRate  = 16000
	timeout     = 30 * time.Second
)

// Errors that the speaker can act on. Any other error of Transcribe is the server's failure.
var (
	ErrSilent = errors.New("dictation: no speech")
	ErrLong   = errors.New("dictation: recording too long")
	ErrBusy   = errors.New("dictation: too many requests")
)

// Config is the "dictation" section of a configuration file. The zero value turns dictation off.
type Config struct {
	URL         string `json:"url"`         // the endpoint, or the server's origin with or without /v1
	Model       string `json:"model"`       // default whisper-1
	Concurrency int    `json:"concurrency"` // requests in progress; default 2
}

// Client calls one transcription server. It is safe for concurrent use.
type Client struct {
	url, model string
	http       http.Client
	slots      chan struct{}
	callers    *ratelimit.Limiter
}

// New validates c without contacting the server. It returns nil for the zero Config.
func New(c Config) (*Client, error) {
	if c == (Config{}) {
		return nil, nil
	}
	u, err := url.Parse(c.URL)
	if err != nil || u.Hostname() == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, errors.New("dictation.url: want an address such as http://127.0.0.1:8178")
	}
	ip := net.ParseIP(u.Hostname())
	if u.Scheme == "http" && u.Hostname() != "localhost" && !ip.IsLoopback() && !ip.IsPrivate() {
		return nil, errors.New("dictation.url: want HTTPS, localhost or a private IP address")
	}
	if c.Concurrency < 0 || c.Concurrency > 64 {
		return nil, errors.New("dictation.concurrency: want 1 to 64")
	}
	if path := strings.TrimSuffix(u.Path, "/"); path == "" || path == "/v1" {
		u.Path = "/v1/audio/transcriptions"
	}
	return &Client{
		url:     u.String(),
		model:   cmp.Or(c.Model, "whisper-1"),
		slots:   make(chan struct{}, cmp.Or(c.Concurrency, 2)),
		callers: ratelimit.New(interval, burst),
		// Audio goes to the configured server only: no proxy from the environment, no redirect.
		http: http.Client{
			Transport:     &http.Transport{DisableKeepAlives: true},
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
			Timeout:       timeout,
		},
	}, nil
}

// Transcribe returns the text of a WAV recording, or sound.ErrFormat if it is none. language is an ISO 639-1 code.
func (c *Client) Transcribe(ctx context.Context, wav []byte, language string) (string, error) {
	recording, err := sound.ReadWAV(wav)
	switch {
	case err != nil:
		return "", err
	case len(recording.Samples) > maxSeconds*recording.Rate:
		return "", ErrLong
	case !hasSpeech(recording):
		return "", ErrSilent
	}
	select {
	case c.slots <- struct{}{}:
		defer func() { <-c.slots }()
	default:
		return "", ErrBusy
	}
	text, err := c.post(ctx, recording.At(sampleRate).WAV(), language)
	if err != nil {
		return "", fmt.Errorf("transcribe: %w", err)
	}
	return cleanTranscript(text)
}

func (c *Client) post(ctx context.Context, wav []byte, language string) (string, error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", "speech.wav")
	if err != nil {
		return "", err
	}
	_, err = file.Write(wav)
	if err := errors.Join(err, form.WriteField("model", c.model), form.WriteField("language", language),
		form.WriteField("response_format", "json"), form.Close()); err != nil {
		return "", err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.url, &body)
	if err != nil {
		return "", err
	}
	req.Header.Set("Content-Type", form.FormDataContentType())
	resp, err := c.http.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusTooManyRequests {
		return "", ErrBusy
	}
	if resp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("status %d", resp.StatusCode)
	}
	var result struct{ Text *string }
	if json.NewDecoder(io.LimitReader(resp.Body, maxResponse)).Decode(&result) != nil || result.Text == nil {
		return "", errors.New(`response is not {"text": ...}`) // the decoder's error could quote the transcript
	}
	return *result.Text, nil
}
