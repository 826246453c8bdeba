package tv

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/lectures"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/seal"
)

// channel serves the sample lectures from memory.
type channel struct {
	http.Handler
	*caretest.World
	t      *testing.T
	videos map[string][]byte
	closed map[string]bool
}

func (c *channel) Open(segments []string) (io.ReaderAt, error) {
	if c.videos[segments[0]] == nil {
		return nil, protocol.ErrNotFound
	}
	return bytes.NewReader(c.videos[segments[0]]), nil
}

func newChannel(t *testing.T) *channel {
	places := caretest.People()
	for i := range places.Kinds {
		if places.Kinds[i].Kind == care.KindOrganisation {
			places.Kinds[i].Class = protocol.ClassPublic // as in the catalogue
		}
	}
	c := &channel{t: t, World: caretest.New(t, places, lecture.Service(nil), advice.Service(nil)), videos: map[string][]byte{}}
	samples, err := lectures.Samples(func(_ string, data []byte) (string, error) {
		ref := seal.Sum(data).String()
		c.videos[ref] = data
		return ref, nil
	})
	if err == nil {
		c.County().Run(samples...)
		c.Handler, err = New(Config{Engine: c.County().Engine, Videos: c, Now: c.Now, Phone: "https://phone.example",
			Closed: func(context.Context) map[string]bool { return c.closed },
			Log:    slog.New(slog.NewTextHandler(t.Output(), nil))})
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// want posts the form, or gets the path if there is none. It always asks for bytes 4 to 7.
func (c *channel) want(status int, path, form string) string {
	c.t.Helper()
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, strings.NewReader(form))
	if form != "" {
		r.Method = http.MethodPost
	}
	r.Header = http.Header{"Content-Type": {"application/x-www-form-urlencoded"}, "Range": {"bytes=4-7"}}
	if c.ServeHTTP(w, r); w.Code != status {
		c.t.Fatalf("%s: %d, want %d: %.600s", path, w.Code, status, w.Body)
	}
	return w.Body.String()
}

func TestOnlyPublishedLecturesAreServed(t *testing.T) {
	c := newChannel(t)
	if got := c.want(206, "/lecture/media/salt/video.mp4", ""); got != "ftyp" {
		t.Errorf("range: %q", got)
	}
	for _, path := range []string{"/lecture/mine", "/lecture/library", "/lecture/preview/salt/video.mp4", "/identity/signin",
		"/lecture/watch/none", "/lecture/media/%ff/video.mp4", "/lecture/quiz/salt?page=9", "/lecture/category/none"} {
		c.want(404, path, "")
	}
	c.want(404, "/do/lecture.post", "lecture=salt&text=x")
	c.want(422, "/do/lecture.rate", "lecture=salt&version=1&choice=many")
	clear(c.videos)
	c.want(503, "/lecture/media/salt/video.mp4", "")
	c.want(200, "/lecture/transcript/salt", "")
	c.closed = map[string]bool{lecture.Name: true}
	if !strings.Contains(c.want(503, "/lecture", ""), "/advice/topics") {
		t.Error("closing the lectures hides the articles")
	}
}

func TestFirstPageHasPicturesAndLeadsToArticles(t *testing.T) {
	c := newChannel(t)
	if home := c.want(200, "/lecture", ""); strings.Count(home, "/poster.jpg") != 4 || !strings.Contains(home, "/advice/topics") {
		t.Errorf("first page: %s", home)
	}
	c.want(206, "/lecture/media/salt/poster.jpg", "")
	_, link, _ := strings.Cut(c.want(200, "/advice/topic/1", ""), `href="/advice/article/`)
	id, _, _ := strings.Cut(link, `"`)
	if article := c.want(200, "/advice/article/"+id, ""); !strings.Contains(article, "什么时候要看医生") {
		t.Errorf("article: %s", article)
	}
	for _, path := range []string{"/advice", "/advice/mine", "/advice/library"} {
		c.want(404, path, "")
	}
	c.closed = map[string]bool{advice.Item: true}
	if c.want(503, "/advice/article/"+id, ""); strings.Contains(c.want(200, "/lecture", ""), "/advice/") {
		t.Error("closed articles are offered")
	}
}

func TestWritesAreRateLimited(t *testing.T) {
	c := newChannel(t)
	const path, form = "/do/lecture.rate", "lecture=salt&version=1&choice=5"
	for range 120 {
		c.want(303, path, form)
	}
	c.want(429, path, form)
	c.want(200, "/lecture", "")
	c.Advance(time.Minute)
	c.want(303, path, form)
}

func TestMessagesHaveEnglish(t *testing.T) {
	caretest.SoundScreens(t, lecture.Service(nil).Screens, os.DirFS("."))
}
