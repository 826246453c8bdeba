package web

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/drafts"
	"xiangyi/protocol/host/menu"
)

// Config is what one channel of one host is made of.
type Config struct {
	Channel  care.Channel
	Engine   *care.Engine
	Store    protocol.Store // feeds the live pages; nothing is read past the Engine
	Roster   []care.Service
	Screens  *screen.Set
	Words    *screen.Words
	Sessions *Sessions
	Static   http.Handler // serves screen.AssetPrefix

	// Frame fills what the host knows of a page's surroundings: place, theme,
	// state of a call. Title, session and switches are filled in.
	Frame func(r *http.Request, who Session, c *screen.Chrome)
	// Fresh says how much has not left this place. Pages that stand open follow it. Nil: they say nothing of it, or Frame does.
	Fresh func(ctx context.Context) screen.Freshness
	// Closed lists the service items that are offline here.
	Closed func(ctx context.Context) map[string]bool
	// Lacks reports whether a page with this query, or a form with these hidden fields, needs a device that this screen
	// does not have. Pages then leave the link or form out. Nil: nothing is lacking.
	Lacks func(path string, field func(name string) string) bool
	// Omit reports whether a path cannot be used on this channel. Pages then leave out the links and forms that lead
	// there, so the phone shares templates that also offer the station's printer and instruments. May be nil.
	Omit func(path string) bool
	// Events tells pages that stand open what happened at this screen, beside
	// what they show: a card was read, the doctor answers. Nil: nothing does.
	Events func(ctx context.Context, page *http.Request, who Session) <-chan Event
	// Welcome adds what depends on the screen's equipment to the home page. May be nil.
	Welcome func(r *http.Request, who Session, home *Home)
	// Voice reads pages aloud. Nil: they are silent.
	Voice Voice
	// Dictation transcribes speech for text fields. Nil: they offer none.
	Dictation *dictation.Client
	// Left is told that somebody signed out, or was by the idle timer. May be nil.
	Left func(who Session)
	// Done is told of each form whose action succeeded, before the answer is sent. May be nil.
	Done func(ctx context.Context, who protocol.Actor, action protocol.ActionName, form url.Values)
	// Again recognises who is signed in once more, by what a form brings, for an action that asks for them anew.
	// key is the deed's. Nil: nobody can do such an action here.
	Again    func(ctx context.Context, who protocol.Actor, form url.Values, deed protocol.ActionName, key string) (protocol.Actor, error)
	Blobs    Blobs                         // keeps the files that forms bring, and gives them back; nil: none are taken
	Files    map[protocol.ActionName]Files // who keeps the files of a form that brings no pictures
	Terminal care.ID                       // of the screen itself, for the audit
	SignIn   string                        // where a visitor is sent who needs to be known
	Search   string                        // the page that answers the header's patient search; empty: none
	Wait     time.Duration
	// Identity has the certificate with which this host signs the PDF files that it gives out. Nil: they are unsigned.
	Identity *tls.Config
	DraftDir string // where desk and portal keep unfinished forms; empty: no drafts
	// StaffHost keeps the drafts that join a resident's copy on this channel. Nil: this host does, if any.
	StaffHost *Host
	// FactorPage is where a portal session is sent that lacks the second factor.
	FactorPage string
	// FrameOrigins lists the origins that may frame the sessions of a host app. Nil: no page can be framed.
	FrameOrigins func(issuer string) []string
	// FrameEntry is the start of the paths at which a frame signs in.
	FrameEntry string
	// Bell is shared by a station's desk and kiosk. Nil: the kiosk sounds no alarm.
	Bell *StationBell

	Now  func() time.Time
	Rand io.Reader
	Log  *slog.Logger
}

// Host serves one channel.
type Host struct {
	Config
	taskCounts *cache.Cache[care.ID, keptCount[string]]
	menuCounts *cache.Cache[care.ID, keptCount[Framed]]
	menus      map[care.Role]menu.Menu // of desk and portal

	heartbeat time.Duration // of shared streams

	signInPatterns []string // see HandleSignIn

	mux      *http.ServeMux
	pages    map[string]servedPage // by pattern path
	menu     []servedPage          // those with an entry, in order
	stop     chan struct{}
	said     *said
	patience *patience
	usages   usages
	drafts   *drafts.Store // nil without drafts
	watches  *cache.Cache[watchKey, pageWatch]
	regions  *regions
	alarms   *alarmBoard // nil without an alarm channel
	visitor  visitorSign
	turn     atomic.Value                         // a random string, renewed at a kiosk's welcome page
	asked    atomic.Pointer[screening.Unanswered] // the latest timed question of a kiosk
	firstAid atomic.Pointer[shownFirstAid]        // on a kiosk's open page
	ended    atomic.Pointer[endedTurn]            // until the kiosk opens another page

	homeShown atomic.Int64 // Unix seconds
}

type servedPage struct {
	care.Page
	view  care.View
	reads *care.Reads // of one showing of a live page: where its view records them
	queue *queueWatch // likewise, for the list beside a queue's item
}

// New makes a host. A page whose template or view is missing is an error here,
// not in front of a patient.
func New(c Config) (*Host, error) {
	h := &Host{Config: c, mux: http.NewServeMux(), pages: map[string]servedPage{}, stop: make(chan struct{}), patience: patienceOf(c.Channel)}
	h.heartbeat = sharedHeartbeat
	h.watches, h.regions, h.said = newWatches(), newRegions(), newSaid()
	h.taskCounts, h.menuCounts = newCounts[string](taskCountValidity), newCounts[Framed](menuCountValidity)
	for _, s := range c.Roster {
		for i := range s.Actions {
			if slices.Equal(s.Actions[i].Roles, []care.Role{care.System}) {
				continue // no form brings it
			}
			for _, name := range ownFields {
				if s.Actions[i].Takes(name) {
					return nil, errors.New("web: " + string(s.Actions[i].Name) + ": its field " + name + " is the host's own")
				}
			}
		}
		for _, p := range s.Pages {
			if !p.Channels.Has(c.Channel) {
				continue
			}
			view, ok := c.Engine.View(p.View)
			if !ok || p.Template != "" && !c.Screens.Has(p.Template) {
				return nil, errors.New("web: page " + p.Path + ": view or template missing")
			}
			if len(p.Live) > 0 && !c.Screens.Has(p.Template+"-live") {
				return nil, errors.New("web: page " + p.Path + ": live template missing")
			}
			sp := servedPage{Page: p, view: view}
			h.pages[p.Path] = sp
			if p.Entry != nil {
				h.menu = append(h.menu, sp)
			}
			h.mountPage(sp)
		}
	}
	slices.SortStableFunc(h.menu, func(a, b servedPage) int { return a.Entry.Order - b.Entry.Order })
	h.mux.Handle("GET /live/", h.live(nil))
	h.mux.HandleFunc("POST "+exact(sharedStreamPath), h.sharedStream)
	h.mux.Handle("POST /do/{action}", http.HandlerFunc(h.do))
	h.mux.Handle("POST "+screen.LookPath, http.HandlerFunc(h.look))
	h.mux.Handle("POST "+screen.SeekPath, http.HandlerFunc(h.seek))
	h.mux.HandleFunc("POST "+screen.SearchPath, h.searchPatients)
	h.mux.Handle("POST "+screen.LeavePath, http.HandlerFunc(h.leave))
	h.mux.HandleFunc("GET "+screen.KeepAlivePath, keepSession)
	h.mux.HandleFunc("GET "+firstAidPath, h.firstAidPage)
	h.mux.HandleFunc("GET "+signedOutPath, h.signedOutPage)
	h.mountMenu()
	h.mountDrafts()
	h.mountAlarms()
	h.mux.Handle("GET "+screen.AssetPrefix, c.Static)
	if h.Dictation != nil {
		h.mux.HandleFunc("POST /dictate", h.dictate)
	}
	if h.Voice != nil {
		h.mux.Handle("GET "+soundPath+"{name}", http.HandlerFunc(h.sound))
	}
	if _, served := h.pages["/"]; !served {
		h.mux.Handle("GET /{$}", http.HandlerFunc(h.home))
	}
	h.mux.Handle("/", http.HandlerFunc(h.missing))
	return h, nil
}

func (h *Host) mountPage(p servedPage) {
	for _, alias := range p.Aliases {
		h.mux.HandleFunc("GET "+alias, func(w http.ResponseWriter, r *http.Request) {
			to := url.URL{Path: p.Path, RawQuery: r.URL.RawQuery}
			http.Redirect(w, r, to.String(), http.StatusSeeOther)
		})
	}
	if p.Template == "" {
		h.mux.Handle("GET "+exact(p.Path), h.bytes(p))
		return
	}
	h.mux.Handle("GET "+exact(p.Path), h.page(p))
	if len(p.Live) > 0 {
		h.mux.Handle("GET /live/{since}"+exact(p.Path), h.live(&p))
	} else if h.mayHaveBanner(&p) {
		h.mux.Handle("GET /live/{since}"+exact(p.Path), h.liveBanner(&p))
	}
}

// exact keeps "/a/" from matching all below it.
func exact(path string) string {
	if strings.HasSuffix(path, "/") {
		return path + "{$}"
	}
	return path
}

// Handle adds a page of the host's own, such as its sign-in.
func (h *Host) Handle(pattern string, handler http.Handler) { h.mux.Handle(pattern, handler) }

// ServeHTTP implements http.Handler.
func (h *Host) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h.guard(h.mux).ServeHTTP(w, r)
}

// Close ends the live pages, so that a server can shut down.
func (h *Host) Close() {
	h.visitorLeft()
	select {
	case <-h.stop:
	default:
		close(h.stop)
	}
}

// Frame of a page for a request, before the service's part is known.
func (h *Host) chrome(r *http.Request, who Session) screen.Chrome {
	return h.chromeWithin(r, who, h.Engine.BeyondReach(r.Context(), who.Actor))
}

func (h *Host) chromeWithin(r *http.Request, who Session, beyond beyondReach) screen.Chrome {
	c := h.regionChrome(r, who)
	c.Drafts = h.unfinished(r, who)
	h.navigation(r, who, beyond, &c)
	return c
}

// regionChrome is the frame without the menu, its counts and the drafts, which no live region shows.
func (h *Host) regionChrome(r *http.Request, who Session) screen.Chrome {
	mode, lang := lookOf(r)
	c := screen.Chrome{
		Channel: screen.Channel(h.Channel), Lang: lang, Mode: mode, Path: r.URL.RequestURI(),
		Who: who.Name, For: who.Actor.For != "" && who.Actor.For != who.Actor.ID, Home: "/", Now: h.Now(), IdleLogout: !who.IsVisitor(),
	}
	if who.Elder && !hasLook(r) {
		c.Mode.Elder = true
	}
	c.IdleLimit, c.Viewer = who.Idle, h.viewerAlias(who)
	if h.Fresh != nil {
		c.Freshness = h.Fresh(r.Context())
	}
	if who.IsVisitor() { // that page needs a sign-in
		c.Freshness.Sync.Page = ""
	}
	if h.Events != nil || h.Fresh != nil {
		c.Live = livePath(r.URL.RequestURI(), h.Store.Last())
	}
	h.Frame(r, who, &c)
	h.offerSpeech(&c)
	c.Alarms, c.Address = h.alarmsFor(r, who), h.addressFor(r, who)
	if who.Actor.Role == care.Resident {
		c.Family = func() []screen.Patient { return h.patients(r, who) }
	}
	c.Speech.Dictation = h.mayDictate(who)
	if h.Channel == care.Kiosk {
		c.FirstAidShown = func(flag string, steps []string) { h.keepAdvice(&shownFirstAid{flag, steps, lang, c.Mode, who}) }
	}
	return c
}

// Answer renders a template of the host's own.
func (h *Host) Answer(w http.ResponseWriter, r *http.Request, status int, template string, body any, fill func(*screen.Chrome)) {
	p := screen.Page{Chrome: h.chrome(r, h.Sessions.Of(r)), Body: body}
	if fill != nil {
		fill(&p.Chrome)
	}
	h.send(w, r, status, h.fill(r, template, p))
}

// Actor is who makes a request.
func (h *Host) Actor(who Session) protocol.Actor {
	a := who.Actor
	if who.IsVisitor() {
		a = protocol.Actor{Role: care.Visitor}
	}
	a.Terminal = h.Terminal
	return a
}
