// Package mobile is the phone channel: the kiosk's services and templates, served by the county to residents' own
// phones. It faces the Internet, so it has its own listener, session key and rate limits, and no staff sign-in.
package mobile

import (
	"context"
	"embed"
	"net/http"
	"strings"

	"xiangyi/cloud/channel"
	"xiangyi/cloud/mobile/hostapp"
	"xiangyi/cloud/mobile/wechat"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/door"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

//go:embed screens words
var screens embed.FS

// Options are what an operator configures.
type Options struct {
	Address    string                       // the public origin: "https://m.county.example"
	Proxies    callers.Machines             // reverse proxies whose X-Forwarded-For is believed, beside this machine
	Rate       int                          // requests a second for one resident or one visitor's address; 0: DefaultRate
	WeChat     *wechat.Client               // nil: no WeChat sign-in
	Apps       hostapp.Keys                 // host apps that may hand their users over
	Embeddings map[string]hostapp.Embedding // by issuer

	Dictation *dictation.Client // nil: no dictation
}

// Config of the channel on one node.
type Config struct {
	Options
	Web    web.Config // its channel, frame, look, sessions and terminal are filled in
	Secret []byte     // the same on every node; keys for sessions and sign-in state derive from it
	Place  string
	Check  string // where anybody can check a paper's code
	Theme  screen.Theme
	Fresh  func(*http.Request) screen.Freshness

	// Prepay opens a payment's trade for a WeChat user, and gives the arguments of WeChat's bridge. Its error is
	// protocol.ErrNotFound if the payment is not open. Nil: nothing can be paid inside WeChat.
	Prepay func(ctx context.Context, number care.ID, openID string) (billing.Payment, map[string]string, error)
}

// Server serves the channel.
type Server struct {
	*web.Host
	config Config
	pages  *phone.Pages
	door   *door.Door
	limits *limits
	api    *channel.API
}

const signInPath = "/identity/signin"

// New makes the channel.
func New(c Config) (*Server, error) {
	s := &Server{config: c, pages: phone.Select(c.Web.Roster), limits: newLimits(c.Rate)}
	themes := []screen.Theme{c.Theme}
	for _, app := range c.Embeddings {
		if app.Theme != nil {
			themes = append(themes, *app.Theme)
		}
	}
	look, err := web.LoadLook(append(serviceregistry.Screens(c.Web.Roster), screens), themes, nil)
	if err != nil {
		return nil, err
	}
	w := c.Web
	w.Dictation, w.Omit = c.Dictation, s.pages.StationOnly
	if w.Closed != nil {
		w.Closed = s.closedItems
	}
	w.Channel, w.Terminal, w.SignIn, w.Frame = care.Phone, care.PhoneTerminal, signInPath, s.frame
	w.Roster, w.Screens, w.Words = s.pages.Roster, look.Screens, look.Words
	w.Sessions = &web.Sessions{Cookie: "xiangyi-phone", FrameCookie: "xiangyi-frame",
		Key:  seal.Derive(c.Secret, "sessions", []byte("phone")),
		Rand: w.Rand, Now: w.Now, Secure: strings.HasPrefix(c.Address, "https:")}
	w.Sessions.KnowsApp = s.servesApp
	w.FrameEntry = identity.HandoverLinkPath
	w.FrameOrigins = func(issuer string) []string { return c.Embeddings[issuer].Origins }
	if w.Static, err = compressed(screen.Static(themes, nil), look.Static); err != nil {
		return nil, err
	}
	if s.Host, err = web.New(w); err != nil {
		return nil, err
	}
	s.door = &door.Door{Host: s.Host}
	s.door.ShareSignOuts()
	s.api = channel.New(channel.Config{Host: s.Host, Secret: c.Secret, Check: c.Check, SignIn: s.signInFromApp})
	s.mount()
	return s, nil
}

func (s *Server) mount() {
	sheet.Mount(s.Host, s.config.Check)
	s.Handle("POST "+screen.CallPath, http.RedirectHandler("/identity/calling", http.StatusSeeOther))
	s.route("GET "+stationOnlyPath, func(http.ResponseWriter, *http.Request) error {
		return protocol.Refuse("station-only", "这一步要用卫生站的设备，请到村卫生站办理")
	})
	s.route("GET "+signInPath, s.signInPage)
	s.route("GET "+passwordPath, s.passwordPage)
	s.route("GET "+codePath, s.codePage)
	s.route("POST "+identity.CodePath, s.sendCode)
	s.route("POST "+identity.EnterPath, s.enter)
	s.route("POST "+identity.ActForPath, s.actFor)
	s.route("GET "+identity.HandoverLinkPath+"{token}", s.openHandover)
	s.route("POST "+identity.HandoverLinkPath+"{token}", s.claimHandover)
	s.route("POST "+AppPath, s.fromApp)
	s.route("GET "+paperPath+"{print}", s.showPaper)
	s.route("GET "+downloadOverPath, downloadOver)
	if s.paysInWeChat() {
		s.route("GET "+payPath+"{number}", s.payInWeChat)
	}
	if s.config.WeChat != nil {
		s.route("GET "+weChatPath, s.toWeChat)
		s.route("GET "+weChatCallbackPath, s.fromWeChat)
	}
}

const (
	maxSignInForm   = 8 << 10
	stationOnlyPath = "/station-only"
)

// route adds a handler whose error becomes an error page.
func (s *Server) route(pattern string, handle func(http.ResponseWriter, *http.Request) error) {
	s.Handle(pattern, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, maxSignInForm)
		if r.ParseForm() != nil || !validText(r.Form) {
			s.Fail(w, r, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试"))
		} else if err := handle(w, r); err != nil {
			s.Fail(w, r, err)
		}
	}))
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r = fromClient(r, s.config.Proxies)
	if strings.HasPrefix(r.URL.Path, channel.Prefix) {
		s.serveAPI(w, r)
		return
	}
	release, ok := s.limits.admit(w, r, s.Sessions.Of(r), s.Now())
	if !ok {
		s.Overloaded(w, r)
		return
	}
	defer release()
	if s.pages.StationOnly(r.URL.Path) {
		http.Redirect(w, r, stationOnlyPath, http.StatusSeeOther)
		return
	}
	if r.URL.Path == AppPath {
		// A host app posts from its own origin. The token's signature authenticates that request, not a cookie.
		r.Header.Del("Origin")
		r.Header.Del("Sec-Fetch-Site")
	}
	token, isDownload := strings.CutPrefix(r.URL.Path, downloadPath)
	action, isForm := strings.CutPrefix(r.URL.Path, "/do/")
	switch {
	case isForm:
		s.Host.ServeHTTP(s.notingAcceptance(w, action), r)
	case isDownload && (r.Method == http.MethodGet || r.Method == http.MethodHead):
		s.serveDownload(w, r, token)
	case r.Method == http.MethodGet && s.embedded(r):
		s.serveEmbedded(w, r)
	default:
		s.Host.ServeHTTP(w, r)
	}
}

func (s *Server) serveAPI(w http.ResponseWriter, r *http.Request) {
	release, ok := s.limits.admit(w, r, s.api.Caller(r), s.Now())
	if !ok {
		s.api.Overloaded(w, r)
		return
	}
	defer release()
	s.api.ServeHTTP(w, r)
}

func (s *Server) frame(r *http.Request, who web.Session, c *screen.Chrome) {
	c.Place, c.Theme, c.Freshness = s.config.Place, s.config.Theme, s.config.Fresh(r)
	if theme := s.config.Embeddings[who.App.Issuer].Theme; theme != nil {
		c.Theme = *theme
	}
	c.IdleLogout, c.Mode.Reach, c.Browser = false, false, s.browser(r, who)
}
