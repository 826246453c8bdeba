package web

import (
	"encoding/base32"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// Session is somebody who was recognised. It travels in a cookie, sealed under
// a key of the host, so that a restart of the station or a change of the
// county's node asks nobody to sign in again.
type Session struct {
	ID    string         `json:"id"`
	Actor protocol.Actor `json:"actor"`
	Name  string         `json:"name"` // masked, for the screen
	Elder bool           `json:"elder,omitempty"`
	Since time.Time      `json:"since"`
	Last  time.Time      `json:"last"`
	Idle  time.Duration  `json:"idle"`          // without a request: over
	Most  time.Duration  `json:"most"`          // since sign-in: over
	Rest  time.Duration  `json:"rest,omitzero"` // added to Idle while the open page asks the user to wait
	First First          `json:"first,omitzero"`
	// Errands is what somebody was asked to see to who acts for a grown person: the first page offers no more.
	Errands []care.Errand `json:"errands,omitempty"`
	App     HostApp       `json:"app,omitzero"`
}

// First is what somebody has to do before anything else, such as choosing a password of their own.
type First struct {
	Page string              `json:"page"`
	Deed protocol.ActionName `json:"deed"`           // once it is done, the rest is open
	Open []string            `json:"open,omitempty"` // other paths, such as the sign-in
}

// IsVisitor reports whether nobody is signed in.
func (s Session) IsVisitor() bool { return s.Actor.ID == "" }

// Sessions seals and opens sessions, and remembers which ended early.
type Sessions struct {
	Cookie string // name; one for each channel of a host
	// FrameCookie names the cookie of sessions inside a host app's frame. Empty: the channel has none.
	FrameCookie string
	Key         seal.Key
	Rand        io.Reader
	Now         func() time.Time
	Secure      bool // behind TLS
	// KnowsApp reports whether a host app is still served. The sessions of any other are over. It may be nil.
	KnowsApp func(issuer string) bool

	shared *sharedSignOuts // nil: no other node accepts these cookies

	makeOpened sync.Once
	opened     *cache.Cache[string, Session] // by cookie

	mu    sync.Mutex
	ended map[string]signOut // by session
	floor time.Time          // sessions that began before are over
}

// Begin signs somebody in on this browser. The identifier is always a new one,
// so a cookie planted before sign-in is worth nothing after it.
func (s *Sessions) Begin(w http.ResponseWriter, who Session) error {
	who.ID, who.Since, who.Last = s.nonce(), s.begun(), s.Now()
	if !who.App.Framed {
		s.dropFrameCookie(w) // it would take precedence
	}
	return s.set(w, who)
}

// Issue begins a session without a browser, and returns the token that its client sends as a bearer token. No request
// prolongs it.
func (s *Sessions) Issue(who Session, lifetime time.Duration) (token string, err error) {
	who.ID, who.Since, who.Most = s.nonce(), s.begun(), lifetime
	return s.sealed(who)
}

// Bearer is Of for a token from Issue.
func (s *Sessions) Bearer(r *http.Request) Session {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return Session{}
	}
	who, ok := s.open(token)
	if !ok || s.Now().Sub(who.Since) > who.Most || s.Over(who) {
		return Session{}
	}
	return who
}

// begun is now, or where the floor is when the clock was set back below it: who
// comes in after somebody was sent out is not sent out with them.
func (s *Sessions) begun() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := s.Now(); !now.Before(s.floor) {
		return now
	}
	return s.floor
}

func (s *Sessions) sealed(who Session) (string, error) {
	raw, err := json.Marshal(who)
	if err != nil {
		return "", fmt.Errorf("session: %w", err)
	}
	sealed, err := seal.Seal(s.Key, s.Rand, raw, []byte(s.Cookie))
	if err != nil {
		return "", fmt.Errorf("session: %w", err)
	}
	return base64.RawURLEncoding.EncodeToString(sealed), nil
}

func (s *Sessions) set(w http.ResponseWriter, who Session) error {
	value, err := s.sealed(who)
	if err != nil {
		return err
	}
	if who.App.Framed {
		http.SetCookie(w, s.frameCookie(value))
		return nil
	}
	http.SetCookie(w, &http.Cookie{Name: s.Cookie, Value: value, Path: "/",
		HttpOnly: true, Secure: s.Secure || overTLS(w), SameSite: http.SameSiteLaxMode})
	return nil
}

// Of gives who makes a request: a visitor when there is no session, or it is
// over, or it cannot be opened.
func (s *Sessions) Of(r *http.Request) Session {
	c, err := s.CookieOf(r)
	if err != nil {
		return Session{}
	}
	who, ok := s.open(c.Value)
	now := s.Now()
	switch {
	case !ok, now.Sub(who.Last) > idleLimit(r, who), now.Sub(who.Since) > who.Most, s.Over(who):
		return Session{}
	}
	return who
}

// idleLimit is no shorter than the page's countdown, which is longer for anybody who chooses elder mode.
func idleLimit(r *http.Request, who Session) time.Duration {
	if mode, _ := lookOf(r); mode.Elder {
		page := screen.Page{Chrome: screen.Chrome{Mode: mode}}
		return max(who.Idle, time.Duration(page.IdleWarn()+page.IdleGrace())*time.Second) + who.Rest
	}
	return who.Idle + who.Rest
}

// lastHolder is Of, but also names a session that recently timed out: to save its draft, and to clear up after it.
func (s *Sessions) lastHolder(r *http.Request) Session {
	if c, err := s.CookieOf(r); err == nil {
		if who, ok := s.open(c.Value); ok && !s.Over(who) && s.Now().Sub(who.Last) <= who.Most {
			return who
		}
	}
	return Session{}
}

// allowRest lengthens the idle limit until the next page is opened.
func (s *Sessions) allowRest(w http.ResponseWriter, who Session, rest time.Duration) {
	if !who.IsVisitor() && who.Rest != rest {
		who.Rest, who.Last = rest, s.Now()
		_ = s.set(w, who) // the previous limit then still applies
	}
}

// keepSession has nothing to do: the guard prolongs the session on every request.
func keepSession(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }

// Opened cookies are remembered. Each request asks several times who makes it, and so does each live stream.
const (
	maxOpenedBytes = 8 << 20
	openedAge      = time.Minute
)

// open reads a cookie. Whether the session still holds is another question.
func (s *Sessions) open(cookie string) (who Session, ok bool) {
	s.makeOpened.Do(func() { s.opened = cache.New(maxOpenedBytes, openedAge, cache.SizeOf[string, Session]) })
	if who, ok = s.opened.Get(cookie); ok {
		return who, true
	}
	sealed, err := base64.RawURLEncoding.DecodeString(cookie)
	if err != nil {
		return who, false
	}
	raw, err := seal.Open(s.Key, sealed, []byte(s.Cookie))
	if err != nil || json.Unmarshal(raw, &who) != nil {
		return Session{}, false
	}
	s.opened.Set(strings.Clone(cookie), who) // without the rest of the request's header
	return who, true
}

// Over reports whether a session was ended before its time.
func (s *Sessions) Over(who Session) bool {
	if who.App.Issuer != "" && s.KnowsApp != nil && !s.KnowsApp(who.App.Issuer) {
		return true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	_, ended := s.ended[who.ID]
	return ended || who.Since.Before(s.floor)
}

// EndBefore ends every session that began before a time: the card is gone, or
// the next person came. One screen, one person.
func (s *Sessions) EndBefore(t time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case t.After(s.floor):
		s.floor = t
	case t.Before(s.floor): // the clock was set back: sessions begin at the floor
		s.floor = s.floor.Add(1)
	}
}

// Stale reports whether a request still carries a session that is over.
func (s *Sessions) Stale(r *http.Request) bool {
	_, err := s.CookieOf(r)
	return err == nil && s.Of(r).IsVisitor()
}

// touch moves the idle limit, at most every few seconds. It reports whether the
// request still carries a session that is over. A stream reconnects by itself, which is no activity.
func (s *Sessions) touch(w http.ResponseWriter, r *http.Request) (over bool) {
	who := s.Of(r)
	if who.IsVisitor() {
		return s.Stale(r) && !isStream(r)
	}
	if s.shared.endedElsewhere(r, who) {
		s.end(who)
		return true
	}
	if s.Now().Sub(who.Last) >= 5*time.Second && !isStream(r) {
		who.Last = s.Now()
		_ = s.set(w, who) // a session that is not prolonged ends: safe
	}
	return false
}

// drop takes the cookie from the browser.
func (s *Sessions) drop(w http.ResponseWriter) {
	s.dropFrameCookie(w)
	http.SetCookie(w, &http.Cookie{Name: s.Cookie, Path: "/", MaxAge: -1, HttpOnly: true, Secure: s.Secure || overTLS(w), SameSite: http.SameSiteLaxMode})
}

// End signs out: the cookie goes, and a copy of it is worth nothing.
func (s *Sessions) End(w http.ResponseWriter, r *http.Request) {
	who := s.Of(r)
	s.drop(w)
	s.end(who)
	s.shared.publish(r, who)
}

// maxSignOuts take about 10 MB.
const maxSignOuts = 100_000

// signOut is a session that was ended early. It is remembered until it would have expired.
type signOut struct{ began, expires time.Time }

// end makes every copy of a session worth nothing. A sign-out is never forgotten early and never refused: beyond
// maxSignOuts the oldest session's is replaced by a floor, which also ends the sessions that began before that one.
func (s *Sessions) end(who Session) {
	if who.IsVisitor() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.Now()
	if s.ended == nil {
		s.ended = map[string]signOut{}
	}
	s.ended[who.ID] = signOut{began: who.Since, expires: now.Add(who.Most)}
	oldest := who.Since
	for id, out := range s.ended {
		switch {
		case now.After(out.expires), out.began.Before(s.floor):
			delete(s.ended, id)
		case out.began.Before(oldest):
			oldest = out.began
		}
	}
	if len(s.ended) > maxSignOuts && !oldest.Before(s.floor) {
		s.floor = oldest.Add(1)
	}
}

func (s *Sessions) nonce() string {
	var b [15]byte
	if _, err := io.ReadFull(s.Rand, b[:]); err != nil {
		panic("web: no randomness: " + err.Error()) // the system's source does not fail
	}
	return base32.StdEncoding.EncodeToString(b[:])
}
