package web

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// look stores language and mode in a cookie of the browser. They are the
// person's at a shared screen: with their session they go, see guard.
func (h *Host) look(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	mode, lang := lookOf(r)
	who := h.Sessions.Of(r)
	if who.Elder && !hasLook(r) {
		mode.Elder = true
	}
	mode, lang = screen.Switch(mode, lang, r.PostFormValue)
	value := url.QueryEscape(string(lang) + " " + mode.Classes())
	if who.App.Framed {
		who.App.Look, who.Last = value, h.Now()
		_ = h.Sessions.set(w, who) // the previous look then stays
	} else {
		h.setLook(w, value)
	}
	http.Redirect(w, r, screen.SafeBack(cmp.Or(r.PostFormValue(screen.FieldBack), r.PostFormValue(fromField))), http.StatusSeeOther)
}

// A look that was chosen at a kiosk ends in timedMark, and holds only while lookTimerCookie lasts. Requests prolong
// that cookie and never send the look back, since a late answer would undo a switch that was pressed meanwhile.
const (
	lookCookie      = "xiangyi-look"
	lookTimerCookie = "xiangyi-look-timer"
	timedMark       = "+timed"
)

// A kiosk forgets the look of a visitor who went without a word; nobody stays
// signed in for longer without a touch.
const (
	lookAtKiosk = 3 * time.Minute
	lookAtDesk  = 24 * time.Hour
	lookOnPhone = 365 * 24 * time.Hour
)

func (h *Host) setLook(w http.ResponseWriter, value string) {
	keep := lookAtDesk
	switch h.Channel {
	case care.Kiosk:
		value += timedMark
		setLookCookie(w, lookTimerCookie, "1", lookAtKiosk)
	case care.Phone:
		keep = lookOnPhone
	}
	setLookCookie(w, lookCookie, value, keep)
}

func setLookCookie(w http.ResponseWriter, name, value string, keep time.Duration) {
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: int(keep / time.Second), HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
}

// keepLook starts the time of a kiosk's look over when somebody touches it.
func (h *Host) keepLook(w http.ResponseWriter, r *http.Request) {
	if h.Channel == care.Kiosk && hasLook(r) && !inBackground(r) {
		setLookCookie(w, lookTimerCookie, "1", lookAtKiosk)
	}
}

// inBackground reports whether a page makes a request without being touched.
func inBackground(r *http.Request) bool {
	return isStream(r) || strings.HasPrefix(r.URL.Path, screen.AssetPrefix) || strings.HasPrefix(r.URL.Path, soundPath)
}

// forgetLook takes a look from the browser, and from this request too.
func (h *Host) forgetLook(w http.ResponseWriter, r *http.Request) {
	if h.Channel == care.Phone { // not a shared screen
		return
	}
	http.SetCookie(w, &http.Cookie{Name: lookCookie, Path: "/", MaxAge: -1, HttpOnly: true, SameSite: http.SameSiteLaxMode})
	all := r.Cookies()
	r.Header.Del("Cookie")
	for _, c := range all {
		if c.Name != lookCookie {
			r.AddCookie(c)
		}
	}
}

// chosenLook is the cookie's value, unless its time has run out.
func chosenLook(r *http.Request) (value string, ok bool) {
	c, err := r.Cookie(lookCookie)
	if err != nil {
		return "", false
	}
	value, timed := strings.CutSuffix(c.Value, timedMark)
	return value, !timed || len(r.CookiesNamed(lookTimerCookie)) > 0
}

func hasLook(r *http.Request) bool { _, ok := chosenLook(r); return ok }

// Language is the one that a browser has chosen.
func Language(r *http.Request) screen.Lang {
	_, lang := lookOf(r)
	return lang
}

func lookOf(r *http.Request) (screen.Mode, screen.Lang) {
	value, ok := chosenLook(r)
	if !ok {
		return screen.Mode{}, screen.Chinese
	}
	text, err := url.QueryUnescape(value)
	if err != nil {
		return screen.Mode{}, screen.Chinese
	}
	lang, mode, _ := strings.Cut(text, " ")
	return screen.ParseMode(mode), screen.ParseLang(lang)
}

// Lang is the language in which a request is answered.
func (h *Host) Lang(r *http.Request) screen.Lang { _, lang := lookOf(r); return lang }
