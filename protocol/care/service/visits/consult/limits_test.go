package consult_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest/pagetest"
	"xiangyi/protocol/seal"
)

// countedBlobs names data by its length, and counts what is stored.
type countedBlobs struct {
	web.Blobs
	puts atomic.Int64
}

func (*countedBlobs) RefOf(_ string, data []byte) (string, error) {
	return fmt.Sprintf("%064x", len(data)), nil
}

func (b *countedBlobs) Put(mediaType string, data []byte) (string, error) {
	b.puts.Add(1)
	return b.RefOf(mediaType, data)
}

// electing is a store that has no leader while down is set.
type electing struct {
	protocol.Store
	down atomic.Bool
}

func (s *electing) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if s.down.Load() {
		return protocol.Change{}, protocol.ErrNotLeader
	}
	return s.Store.Do(ctx, o, act)
}

var sharedLook = sync.OnceValues(func() (*web.Look, error) {
	return web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.Xiangyi()}, nil)
})

// countyHost serves the residents' pages from the county, without a listener.
type countyHost struct {
	*fixture
	host    *web.Host
	handler http.Handler
	store   electing
	blobs   countedBlobs
}

func newCountyHost(t *testing.T) *countyHost {
	h := &countyHost{fixture: setUp(t)}
	h.store.Store = h.county.Model
	look, err := sharedLook()
	if err != nil {
		t.Fatal(err)
	}
	engine, err := care.NewEngine(&h.store, care.InCounty, nil, serviceregistry.Services())
	if err != nil {
		t.Fatal(err)
	}
	h.host, err = web.New(web.Config{
		Channel: care.Kiosk, Engine: engine, Store: &h.store, Roster: serviceregistry.Services(), Blobs: &h.blobs,
		Sessions: &web.Sessions{Cookie: "s", Key: seal.Key{1}, Rand: rand.Reader, Now: h.Now},
		Screens:  look.Screens, Words: look.Words, Static: look.Static,
		Wait: time.Minute, Now: h.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme = screen.Xiangyi() },
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(h.host.Close)
	h.handler = h.host
	return h
}

func (h *countyHost) request(who care.Actor, action, contentType string, body io.Reader) *http.Request {
	r := httptest.NewRequest(http.MethodPost, "/do/"+action, body)
	r.Header.Set("Content-Type", contentType)
	if who.ID != "" {
		w := httptest.NewRecorder()
		if err := h.host.Sessions.Begin(w, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour}); err != nil {
			h.t.Fatal(err)
		}
		r.AddCookie(w.Result().Cookies()[0])
	}
	return r
}

// encode makes a multipart form of name and value pairs, followed by a voice message of a length. Without one the file
// input is empty, as a browser sends it.
func encode(voice int, pairs ...string) (string, *bytes.Buffer) {
	var body bytes.Buffer // writing to it cannot fail
	m := multipart.NewWriter(&body)
	for i := 0; i < len(pairs); i += 2 {
		_ = m.WriteField(pairs[i], pairs[i+1])
	}
	if voice == 0 {
		_, _ = m.CreateFormFile("voice", "")
	} else {
		part, _ := m.CreateFormFile("voice", "a.ogg")
		_, _ = part.Write(append([]byte("OggS"), make([]byte, voice-4)...))
	}
	_ = m.Close()
	return m.FormDataContentType(), &body
}

func (h *countyHost) send(r *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h.handler.ServeHTTP(w, r)
	return w
}

func (h *countyHost) post(who care.Actor, action string, voice int, pairs ...string) *httptest.ResponseRecorder {
	contentType, body := encode(voice, pairs...)
	return h.send(h.request(who, action, contentType, body))
}

// stall begins an upload, and returns once nearly 12 MiB of it were read. It stays open until the test ends.
func (h *countyHost) stall(who care.Actor) {
	contentType, body := encode(12<<20, "case", "none")
	in, out := io.Pipe()
	r, done := h.request(who, "consult.send", contentType, in), make(chan struct{})
	go func() { h.host.ServeHTTP(httptest.NewRecorder(), r); close(done) }()
	h.t.Cleanup(func() { out.Close(); <-done })
	if _, err := out.Write(body.Bytes()[:body.Len()-1000]); err != nil {
		h.t.Fatal(err)
	}
}

func (h *countyHost) accepted(w *httptest.ResponseRecorder) {
	h.t.Helper()
	if w.Code != http.StatusSeeOther {
		h.t.Fatalf("status %d: %s", w.Code, mainOf(w))
	}
}

func (h *countyHost) refused(w *httptest.ResponseRecorder, texts ...string) {
	h.t.Helper()
	for _, text := range texts {
		if w.Code < http.StatusBadRequest || !strings.Contains(w.Body.String(), text) {
			h.t.Fatalf("status %d, want a refusal with %q: %.1500s", w.Code, text, mainOf(w))
		}
	}
}

func mainOf(w *httptest.ResponseRecorder) string {
	page := w.Body.String()
	return page[max(0, strings.Index(page, "<main")):]
}

func TestRefusedUploadStoresNothing(t *testing.T) {
	h := newCountyHost(t)
	id, other := string(h.active()), h.register("bo", "1960-01-01")
	h.Settle()
	h.refused(h.post(patient, "consult.send", 1000, "case", "none"), "没有找到")
	h.refused(h.post(other, "consult.send", 1000, "case", id), "现在办不了")
	h.refused(h.post(patient, "consult.send", 1000, "case", id, "text", strings.Repeat("咳", 2001)), "2000")
	if n := h.blobs.puts.Load(); n != 0 {
		t.Fatalf("%d refused files were stored", n)
	}
	for range 2 { // the repeat of a double click would be refused, were it not a repeat
		h.accepted(h.post(other, "consult.ask", 1000, "person", "bo", "doctor", "d1", "agreed", "true", "key", "k1"))
	}
	if h.blobs.puts.Load() == 0 {
		t.Error("the accepted file was not stored")
	}
}

func TestStoredBytesAreLimitedADay(t *testing.T) {
	h := newCountyHost(t)
	id := string(h.active())
	h.refused(h.post(patient, "consult.send", 2<<20, "case", "none"), "没有找到") // it does not count
	for range 25 {
		h.accepted(h.post(patient, "consult.send", 2<<20, "case", id))
	}
	h.refused(h.post(patient, "consult.send", 1000, "case", id), "最多 50 MB", "急症请马上打 120")
	h.accepted(h.post(patient, "consult.send", 0, "case", id, "text", "还在咳"))
	h.accepted(h.post(doctor, "consult.send", 1000, "case", id))
	h.Advance(20 * time.Hour)
	h.accepted(h.post(patient, "consult.send", 1000, "case", id))
}

func TestSlowUploadsBlockNobodyElse(t *testing.T) {
	h := newCountyHost(t)
	id, slow := string(h.active()), h.register("bo", "1960-01-01")
	for range 3 {
		h.stall(slow)
	}
	h.accepted(h.post(patient, "consult.send", 2<<20, "case", id))
	h.stall(patient)
	h.refused(h.post(patient, "consult.send", 1<<20, "case", id), "正在处理其他文件")
	h.accepted(h.post(patient, "consult.send", 0, "case", id, "text", "还在咳"))
}

func TestMultipartTextObeysTheFormLimit(t *testing.T) {
	h := newCountyHost(t)
	var many []string
	for range 2000 {
		many = append(many, "x", "")
	}
	for _, pairs := range [][]string{{"text", strings.Repeat("a", 65<<10)}, {strings.Repeat("a", 1<<20), ""}, many} {
		h.refused(h.post(patient, "consult.send", 0, pairs...), "填写的内容太长")
	}
}

func TestEmergencySurvivesEveryRefusal(t *testing.T) {
	message := func(h *countyHost, voice int, text string) *httptest.ResponseRecorder {
		return h.post(patient, "consult.send", voice, "case", string(h.active()), "text", text)
	}
	for name, refuse := range map[string]func(*countyHost) *httptest.ResponseRecorder{
		"upload budget": func(h *countyHost) *httptest.ResponseRecorder {
			h.stall(patient)
			return message(h, 1<<20, chestPain)
		},
		"file too large": func(h *countyHost) *httptest.ResponseRecorder { return message(h, 13<<20, chestPain) },
		"unusable file":  func(h *countyHost) *httptest.ResponseRecorder { return message(h, 10, chestPain) },
		"field too long": func(h *countyHost) *httptest.ResponseRecorder {
			return message(h, 0, chestPain+strings.Repeat("。", 2000))
		},
		"multipart form too long": func(h *countyHost) *httptest.ResponseRecorder {
			return message(h, 0, chestPain+strings.Repeat("。", 30000))
		},
		"plain form too long": func(h *countyHost) *httptest.ResponseRecorder {
			body := url.Values{"text": {chestPain + strings.Repeat("。", 30000)}}.Encode()
			return h.send(h.request(patient, "triage.describe", "application/x-www-form-urlencoded", strings.NewReader(body)))
		},
		"interrupted upload": func(h *countyHost) *httptest.ResponseRecorder {
			contentType, body := encode(9000, "text", chestPain)
			return h.send(h.request(patient, "consult.send", contentType, io.LimitReader(body, 5000)))
		},
		"unknown case": func(h *countyHost) *httptest.ResponseRecorder {
			return h.post(patient, "consult.send", 0, "case", "none", "text", chestPain)
		},
		"no consent": func(h *countyHost) *httptest.ResponseRecorder {
			consent := care.Consent{Person: patient.ID, Purpose: care.ConsentHealth}
			h.county.Seed(care.ConsentRef(patient.ID, care.ConsentHealth), patient.ID, &consent)
			return h.post(patient, "advice.ask", 0, "person", string(patient.ID), "text", chestPain)
		},
		"rate limit": func(h *countyHost) *httptest.ResponseRecorder {
			h.handler = http.HandlerFunc(h.host.Overloaded)
			h.refused(h.post(patient, "consult.ask", 0, "text", "咳嗽", "history", "心梗"), "Too many requests", "120")
			return message(h, 0, chestPain)
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newCountyHost(t)
			h.refused(refuse(h), "可能是急症，请马上打 120", "已经记下")
			h.oneTask(h.county)
			h.county.Look(func(r protocol.Reader) error {
				q := care.AlarmsByPerson.For(patient.ID)
				alarms, err := care.All(r, care.AlarmKind, q)
				if len(alarms) != 1 || !strings.HasPrefix(alarms[0].Value.Text, chestPain) || h.blobs.puts.Load() != 0 {
					t.Errorf("%d alarms and %d files are stored", len(alarms), h.blobs.puts.Load())
				}
				return err
			})
		})
	}
}

func TestEmergencyBeyondTheComplaintQuotaOrSession(t *testing.T) {
	h := newCountyHost(t)
	for range 10 {
		h.county.Do(patient, "safety.complain", form{"title": "其他", "words": "排队太久"})
	}
	h.refused(h.post(care.Actor{}, "safety.complain", 0, "words", chestPain), "请马上打 120", "还没能通知医生")
	h.refused(h.post(patient, "safety.complain", 0, "title", "其他", "words", chestPain), "请马上打 120", "已经记下", "最多提 10 条")
	if rows := h.alarms(h.county, doctor).Rows; len(rows) != 1 || rows[0].Text != "" {
		t.Errorf("want one alarm without the complaint's words: %+v", rows)
	}
}

func TestEmergencyWithoutALeaderIsStoredLater(t *testing.T) {
	h := newCountyHost(t)
	id := string(h.active())
	h.store.down.Store(true)
	h.refused(h.post(patient, "consult.send", 0, "case", id, "text", chestPain), "请马上打 120", "还没能通知医生")
	h.store.down.Store(false)
	for deadline := time.Now().Add(time.Minute); len(h.urgent(h.county)) == 0; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the alarm was never stored")
		}
	}
	h.alarms(h.county, doctor, chestPain)
}

func TestRefusedEmergencyInBrowser(t *testing.T) {
	_, tab := setUpBrowser(t)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		f := setUp(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now, Blobs: &countedBlobs{},
			Names: []string{chestPain, "喝了农药"},
		}
		phone := sites.Serve(t, tab, pagetest.On(care.Phone, lang), patient)
		phone.Open("/consult/ask/d1") // before the first alarm, whose lock replaces the form
		id := f.ask(form{"text": "喝了农药"})
		phone.Fill("text", chestPain, "duration", strings.Repeat("a", 2001))
		phone.Press("#f-agreed")
		phone.Check("refused-emergency", "请写在 2000 字以内", "Call 120 now")
		f.Settle()
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), villageDoctor)
		desk.Open("/consult/alarm/" + string(id))
		desk.Press(`main a[href="` + care.AlarmPath(patient.ID) + `"]`)
		desk.Check("joint-alarm", chestPain, "was not submitted")
	}
}
