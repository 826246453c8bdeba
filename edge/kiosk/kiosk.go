package kiosk

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/voice"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/door"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
)

// Reader says which card lies on it. It sets its own pace.
type Reader interface {
	// Poll looks once. present tells whether a card lies there; card is what it
	// says, once, when it was laid down. An error means that the reader, or the
	// card, cannot be read now: neither is a card taken away.
	Poll(ctx context.Context) (card identity.Card, present bool, err error)
	// Senses tells whether this reader sees a card being taken away.
	Senses() bool
}

// Config of a kiosk. Web.Frame, Events, Left, Fresh and SignIn are filled in.
type Config struct {
	Web     web.Config
	Reader  Reader                                 // nil: no reader here
	Knows   map[protocol.Method]devices.Recogniser // by care.ByFinger and care.ByFace; nil: none here
	Scanner Scanner                                // nil: none here
	Place   string                                 // the station's name
	Address string                                 // where anybody can check a paper's code: "https://health.example"
	Theme   screen.Theme
	Metric  screen.Metric
	Fresh   func(context.Context) screen.Freshness
	Line    func() bool    // the county hears this station now; nil: it never does
	Speaker *voice.Speaker // nil: the screen is silent, and hears nothing
	Log     *slog.Logger

	Transcriber *dictation.Client // for dictation and commands; nil: built-in commands only

	HasClinics func(context.Context) bool // whether there is anything to book; nil: there always is
}

// Kiosk serves one screen.
type Kiosk struct {
	Config
	*web.Host
	door  *door.Door
	phone *phone.Pages

	mu      sync.Mutex
	arrived *identity.Session // recognised, not yet at the screen
	until   time.Time         // when arrived lapses
	current web.Session       // who stands there
	touched time.Time         // when the screen asked for a page last
	last    care.ID           // whose turn ended last
	leftAt  time.Time         // and when

	looking   protocol.Method   // by what the open page waits to know somebody
	lookUntil time.Time         // and until when
	unseen    *protocol.Refusal // why a card, finger, face or code opened nothing; until the next page
	scanned   string            // the page of a paper's code, until it is opened
	news      chan struct{}     // closed and renewed when something happens
}

// waitArrival is how long a recognised person is waited for by the browser.
const waitArrival = 30 * time.Second

// New makes the kiosk of a station.
func New(c Config) (*Kiosk, error) {
	k := &Kiosk{Config: c, phone: phone.Select(c.Web.Roster), news: make(chan struct{})}
	c.Web.Channel, c.Web.SignIn = care.Kiosk, "/identity/signin"
	c.Web.Frame, c.Web.Events, c.Web.Left, c.Web.Fresh = k.frame, k.events, k.left, c.Fresh
	c.Web.Dictation, c.Web.Welcome = c.Transcriber, k.welcome
	if c.Speaker != nil {
		c.Web.Voice = speech{c.Speaker}
	}
	host, err := web.New(c.Web)
	if err != nil {
		return nil, err
	}
	k.Host = host
	k.door = &door.Door{Host: host, Line: c.Line, Replaced: k.replaced}
	k.door.Mount()
	sheet.Mount(host, c.Address)
	host.Handle("GET /arrived", http.HandlerFunc(k.take))
	if c.Speaker != nil {
		host.Handle("POST /hear", http.HandlerFunc(k.hearCommand))
	}
	return k, nil
}

// Run follows the card reader and the doctor's wishes until the context ends.
//
// Whoever stood there before a restart signs in again: this process did not see
// whether their card still lies there.
func (k *Kiosk) Run(ctx context.Context) error {
	k.Web.Sessions.EndBefore(k.Web.Now())
	if err := k.closeLeftOpen(ctx); err != nil {
		return err
	}
	k.endHandovers("")
	k.sense()
	watches := []func(context.Context) error{k.watchReader, k.watchDoctor, k.watchArrivals, k.watchScanner}
	for m, r := range k.Knows {
		watches = append(watches, func(ctx context.Context) error { return k.watchTrait(ctx, m, r) })
	}
	done := make(chan error, len(watches))
	for _, watch := range watches {
		go func() { done <- watch(ctx) }()
	}
	var err error
	for range watches {
		err = errors.Join(err, <-done)
	}
	return err
}

// closeLeftOpen ends what the doctor opened before a restart: that session is
// over, and the next person waits for nobody.
func (k *Kiosk) closeLeftOpen(ctx context.Context) error {
	state, err := identity.State(ctx, k.Engine, k.Web.Terminal)
	if err != nil || !state.Open {
		return ignoreRefusal(err)
	}
	k.machine("identity.close-kiosk", identity.AtTerminal{Terminal: k.Web.Terminal})
	return nil
}

// recently is how long somebody who has not signed in may read a page.
const recently = 2 * time.Minute

// Busy reports whether somebody stands at the screen, as far as can be known.
func (k *Kiosk) Busy() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	now := k.Web.Now()
	here := !k.current.IsVisitor() && !k.Web.Sessions.Over(k.current)
	return here || k.arrived != nil && !now.After(k.until) || now.Sub(k.touched) < recently
}

// visitorWaits lengthens the idle time on the pages where a visitor waits without touching the screen.
var visitorWaits = map[string]time.Duration{
	"/identity/signin/code": 2 * time.Minute,
	web.CallingPath:         10 * time.Minute,
}

func (k *Kiosk) frame(r *http.Request, who web.Session, c *screen.Chrome) {
	k.mu.Lock()
	k.touched = k.Web.Now()
	k.mu.Unlock()
	c.Place, c.Theme, c.Metric = k.Place, k.Theme, k.Metric
	c.Handover = k.offersHandover(r, who)
	if who.IsVisitor() && r.URL.Path != "/" { // a visitor's question or phone number is private too
		c.IdleLogout, c.Rest = true, visitorWaits[r.URL.Path]
	}
}

// admit lets somebody in who was recognised by card or by the doctor.
func (k *Kiosk) admit(s identity.Session) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.arrived, k.until = &s, k.Web.Now().Add(waitArrival)
	k.tell()
}

// refused says on the open page why a card opens nothing. Its holder must not inherit the last person's session.
func (k *Kiosk) refused(r *protocol.Refusal) {
	k.sees(r) // first, or the page would follow the ended session home
	k.endCurrent()
}

// tell wakes the open pages; mu is held.
func (k *Kiosk) tell() {
	close(k.news)
	k.news = make(chan struct{})
}

func (k *Kiosk) hear() <-chan struct{} {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.news
}

// take is the screen's own browser coming for whoever was recognised.
func (k *Kiosk) take(w http.ResponseWriter, r *http.Request) {
	k.mu.Lock()
	s := k.arrived
	if k.Web.Now().After(k.until) {
		s = nil // watchArrivals sees to it
	} else {
		k.arrived = nil
	}
	if s != nil && s.Actor.Method == care.ByDoctor {
		k.current.Actor.Method = "" // the doctor's record now belongs to the new session, and stays open
	}
	k.mu.Unlock()
	if s == nil {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	// Whoever stood there before is out: one screen, one person.
	k.endCurrent()
	k.mu.Lock()
	k.current = door.Session(*s)
	k.mu.Unlock()
	k.door.Admit(w, r, *s, r.URL.Query().Get("back"))
}

// left hears that the person signed out at the screen.
func (k *Kiosk) left(who web.Session) {
	k.vacate()
	k.tidy(who)
}

// replaced handles a change of person without a sign-out: another resident signs in, or a relative switches patient.
// A measuring turn can outlast its session, so it also ends when nobody was signed in.
func (k *Kiosk) replaced(before, after web.Session) {
	k.mu.Lock()
	if k.current.Actor.ID != after.Actor.ID { // signed in by password or SMS code
		k.current = after
	}
	k.mu.Unlock()
	switch {
	case !before.IsVisitor() && before.Actor.ID != after.Actor.ID:
		k.tidy(before)
	case care.Self(before.Actor) != care.Self(after.Actor):
		k.machine("exam.stop", vitalsigns.Stop{Terminal: k.Web.Terminal})
	}
}

// tidy ends what the person had begun at this screen: a measurement that nobody
// waits for must not take the next person's reading, nor a QR code sign them in.
func (k *Kiosk) tidy(who web.Session) {
	k.Hush()
	k.machine("exam.stop", vitalsigns.Stop{Terminal: k.Web.Terminal})
	k.closeDoctors(who)
	k.endHandovers(who.Actor.ID)
}

// machine does a deed of the screen's own. Its failure is said, and holds up
// nobody.
func (k *Kiosk) machine(name protocol.ActionName, in any) {
	input, err := protocol.Encode(in)
	if err == nil {
		who := care.Machine("kiosk")
		who.Terminal = k.Web.Terminal
		_, err = k.Engine.Do(context.Background(), care.Request{Actor: who, Name: name, Input: input})
	}
	if _, refused := protocol.AsRefusal(err); err != nil && !refused {
		k.Log.Warn("the screen's own deed failed", "action", string(name), "err", err)
	}
}

// closeDoctors ends what the doctor opened, so that the next person is asked.
func (k *Kiosk) closeDoctors(who web.Session) {
	k.mu.Lock()
	reopened := k.arrived != nil && k.arrived.Actor.Method == care.ByDoctor
	k.mu.Unlock()
	if who.Actor.Method != care.ByDoctor || reopened {
		return
	}
	k.machine("identity.close-kiosk", identity.AtTerminal{Terminal: k.Web.Terminal})
}

// endCurrent signs out whoever stands there: all sessions of this screen that
// began before now are over.
func (k *Kiosk) endCurrent() {
	if who := k.vacate(); !who.IsVisitor() {
		k.Web.Sessions.EndBefore(k.Web.Now())
		k.tidy(who)
	}
}

const cardPagePath = "/identity/signin/card"

// destination is where a page leads once somebody is recognised. After a call from a sign-in page, it is that page's.
func destination(page *url.URL) string {
	back := screen.SafeBack(page.Query().Get("back"))
	if from, err := url.Parse(back); err == nil && strings.HasPrefix(from.Path, "/identity/signin") {
		return screen.SafeBack(from.Query().Get("back"))
	}
	return back
}

// events tells the open page that somebody was recognised, or that the card is gone.
func (k *Kiosk) events(ctx context.Context, page *http.Request, who web.Session) <-chan web.Event {
	wanted := url.QueryEscape(destination(page.URL))
	// Somebody who is asked for their card again lifts it first, which ends their session. They keep their destination.
	exit := "/"
	if page.URL.Path == cardPagePath {
		exit = cardPagePath + "?back=" + wanted
	}
	left := k.Web.Sessions.Stale(page) // somebody's page, from before this program started
	out := make(chan web.Event)
	go func() {
		for {
			news := k.hear()
			e, ok := k.next(who, left, wanted, exit)
			if ok {
				select {
				case out <- e:
				case <-ctx.Done():
					return
				}
			}
			select {
			case <-news:
			case <-ctx.Done():
				return
			}
		}
	}()
	return out
}

func (k *Kiosk) next(who web.Session, left bool, wanted, exit string) (web.Event, bool) {
	k.mu.Lock()
	waiting := k.arrived != nil && !k.Web.Now().After(k.until)
	over := left || !who.IsVisitor() && k.Web.Sessions.Over(who)
	sorry, scanned := k.unseen, k.scanned
	k.mu.Unlock()
	switch {
	case scanned != "":
		return web.Event{ID: "main", Template: "web/lead", Body: scanned}, true
	case waiting:
		return web.Event{ID: "main", Template: "web/lead", Body: "/arrived?back=" + wanted}, true
	case sorry != nil:
		return web.Event{ID: "main", Template: "web/sorry", Body: web.Sorry{Text: sorry.Words, Code: sorry.Code, Next: sorry.Next}}, true
	case over:
		return web.Event{ID: "main", Template: "web/lead", Body: k.AfterTurn(exit)}, true
	}
	return web.Event{}, false
}
