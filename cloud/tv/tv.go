// Package tv is the television channel: the public lectures and articles, for a set-top box's browser and a remote control
// with arrows, OK and Back. Nobody signs in, so it serves no personal data.
package tv

import (
	"bytes"
	"context"
	"embed"
	"html/template"
	"io/fs"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/host/video"
	"xiangyi/protocol/host/web"
)

//go:embed assets frame.html
var files embed.FS

var frame = template.Must(template.ParseFS(files, "frame.html"))

var viewer = care.Actor{Role: care.Visitor, Terminal: "tv"}

const home = "/lecture"

var closedWords = map[string]string{lecture.Name: "健康讲堂暂未开放", advice.Item: "健康文章暂未开放"}

// Config of the channel on one node.
type Config struct {
	Engine *care.Engine
	Videos video.Source
	Closed func(context.Context) map[string]bool // the service items that are offline
	Now    func() time.Time
	Log    *slog.Logger
	Phone  string // origin of the phone channel; empty: no QR code is shown
}

type server struct {
	Config
	look             *web.Look
	mux              *http.ServeMux
	requests, writes limiter
}

// New makes the channel.
func New(c Config) (http.Handler, error) {
	service, articles := lecture.Service(nil), advice.Service(nil)
	look, err := web.LoadLook([]fs.FS{service.Screens, articles.Screens}, nil, nil)
	if err != nil {
		return nil, err
	}
	s := &server{Config: c, look: look, mux: http.NewServeMux(),
		requests: perMinute(1200, 60_000), writes: perMinute(120, 3000)}
	for item, pages := range map[string][]care.Page{lecture.Name: service.Pages, advice.Item: articles.Pages} {
		for _, p := range pages {
			if p.Channels.Has(lecture.TV) {
				s.route("GET "+p.Path, item, s.page(p))
			}
		}
	}
	for _, a := range service.Actions {
		if slices.Contains(a.Roles, care.Visitor) {
			s.route("POST /do/"+string(a.Name), lecture.Name, s.action(a))
		}
	}
	videos := &video.Server{Engine: c.Engine, Source: c.Videos, Log: c.Log,
		Actor: func(*http.Request) care.Actor { return viewer }}
	videos.Routes(s.mux.Handle)
	s.mux.Handle("GET "+screen.AssetPrefix, look.Static)
	s.mux.HandleFunc("GET /static/tv/{file}", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFileFS(w, r, files, "assets/"+r.PathValue("file"))
	})
	s.mux.HandleFunc("GET /{$}", s.start)
	s.route("GET /ask/{lecture}", lecture.Name, s.askCode)
	s.mux.HandleFunc("GET "+screen.KeepAlivePath, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusNoContent)
	})
	s.mux.HandleFunc("GET /lang/{lang}", switchLanguage)
	s.route("/", lecture.Name, func(http.ResponseWriter, *http.Request) error {
		return protocol.Refuse("not-found", "没有找到这项内容，可能已经下架")
	})
	return http.NewCrossOriginProtection().Handler(s), nil
}

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Security-Policy", "default-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	static := strings.HasPrefix(r.URL.Path, screen.AssetPrefix)
	if !static && (!s.requests.allow(r, s.Now()) || r.Method == http.MethodPost && !s.writes.allow(r, s.Now())) {
		w.Header().Set("Retry-After", "60")
		s.message(w, r, http.StatusTooManyRequests, "现在看的人太多，请过一分钟再试")
		return
	}
	s.mux.ServeHTTP(w, r)
}

type handler func(http.ResponseWriter, *http.Request) error

func (s *server) route(pattern, item string, handle handler) {
	s.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if s.Closed(r.Context())[item] {
			s.message(w, r, http.StatusServiceUnavailable, closedWords[item])
			return
		}
		err := handle(w, r)
		switch refusal, refused := protocol.AsRefusal(err); {
		case refused && refusal.Code == "not-found":
			s.message(w, r, http.StatusNotFound, refusal.Words)
		case refused:
			s.message(w, r, http.StatusUnprocessableEntity, refusal.Words, refusal.Args...)
		case err != nil:
			s.Log.Warn("TV request failed", "route", pattern, "err", err)
			s.message(w, r, http.StatusServiceUnavailable, "暂时打不开，请稍后再试")
		}
	})
}

func (s *server) page(p care.Page) handler {
	view, _ := s.Engine.View(p.View)
	return func(w http.ResponseWriter, r *http.Request) error {
		values := r.URL.Query()
		for part := range strings.SplitSeq(p.Path, "/") {
			if name := strings.Trim(part, "{}"); name != part {
				values.Set(name, r.PathValue(name))
			}
		}
		if p.Path == home {
			values.Set("station", station(r))
		}
		input, err := view.FromForm(values)
		if err != nil {
			return badInput()
		}
		body, err := s.Engine.Show(r.Context(), care.Request{Actor: viewer, Name: p.View, Input: input})
		if err != nil {
			return err
		}
		c := screen.Chrome{Title: p.Title, Back: p.Back, Channel: screen.Channel(lecture.TV), Lang: language(r), Now: s.Now()}
		if f, ok := body.(web.Framed); ok {
			f.Frame(&c)
		}
		if titled, ok := body.(interface{ PageTitle() string }); ok {
			c.Title = titled.PageTitle()
		}
		if c.Back == "/advice" { // asking a question needs a keyboard
			c.Back = home
		}
		var main bytes.Buffer
		if err := s.look.Screens.RenderPart(&main, p.Template, screen.Page{Chrome: c, Body: body}); err != nil {
			return err
		}
		deviceID(w, r)
		articles := p.Path == home && !s.Closed(r.Context())[advice.Item]
		page := framedPage{Chrome: c, Main: template.HTML(main.String()), Articles: articles} // it is escaped
		if p.View == "lecture.discussion" && s.Phone != "" {
			page.Ask = r.PathValue("lecture")
		}
		s.send(w, http.StatusOK, page)
		return nil
	}
}

// message shows an error inside the frame, where the remote control still works.
func (s *server) message(w http.ResponseWriter, r *http.Request, status int, text string, args ...any) {
	lang := language(r)
	page := framedPage{Chrome: screen.Chrome{Title: s.look.Words.Text(lang, text, args...), Back: home, Lang: lang}}
	if r.URL.Path == home && text == closedWords[lecture.Name] { // still the first page, and the only way to the articles
		page.Back, page.Articles = "", !s.Closed(r.Context())[advice.Item]
	}
	s.send(w, status, page)
}

type framedPage struct {
	screen.Chrome
	Main     template.HTML
	Articles bool   // they are offered
	Ask      string // the lecture whose QR code is shown
	words    *screen.Words
}

func (p framedPage) T(zh string) string { return p.words.Text(p.Lang, zh) }

func (s *server) send(w http.ResponseWriter, status int, page framedPage) {
	page.words = s.look.Words
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	if err := frame.Execute(w, page); err != nil {
		s.Log.Debug("TV page not sent", "err", err)
	}
}
