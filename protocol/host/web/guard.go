package web

import (
	"cmp"
	"fmt"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// csp is what a page may load and do: nothing but what this host serves.
const csp = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"media-src 'self'; connect-src 'self'; frame-src 'self'; form-action 'self'; frame-ancestors %s; base-uri 'none'"

// guard sets the headers that every answer carries, refuses posts from other
// pages, keeps the session alive or clears up after it, and turns a panic into a
// plain answer.
func (h *Host) guard(next http.Handler) http.Handler {
	cross := http.NewCrossOriginProtection()
	return cross.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		head := w.Header()
		head.Set("Content-Security-Policy", fmt.Sprintf(csp, cmp.Or(h.frameAncestors(r), "'none'")))
		head.Set("X-Content-Type-Options", "nosniff")
		head.Set("Referrer-Policy", "same-origin")
		head.Set("Cache-Control", "no-store")
		if r.TLS != nil {
			head.Set(strict, "max-age=31536000")
		}
		defer h.recoverPanic(w, r)
		if r.URL.Path == screen.AlarmFeedPath { // it is no activity, and no limit or unfinished sign-in may silence it
			next.ServeHTTP(w, r)
			return
		}
		if h.leavesFrame(r) {
			h.closeFrame(w, r)
			return
		}
		// A frame keeps an ended session's cookie for its next page, which closes it.
		if over := h.Sessions.touch(w, r); over && !h.inAppFrame(r) {
			h.Sessions.drop(w)
			h.forgetLook(w, r)
			if h.Channel == care.Kiosk {
				head.Set("Clear-Site-Data", `"storage"`) // who went without a word leaves nothing either
				h.leftByTimeout(r)
			}
		}
		h.keepLook(w, r)
		who := h.Sessions.Of(r)
		restoreFrameLook(r, who)
		betweenTurns := r.URL.Path == "/" || r.URL.Path == firstAidPath
		if h.Channel == care.Kiosk && who.IsVisitor() && betweenTurns {
			h.turn.Store(h.Sessions.nonce())
		}
		if h.tiredOf(w, r, who) {
			return
		}
		if first := who.First; first.Page != "" && !first.lets(r.URL.Path) {
			http.Redirect(w, r, first.Page, http.StatusSeeOther)
			return
		}
		if h.lacksFactor(who) && !h.openWithoutFactor(r) {
			h.askForFactor(w, r)
			return
		}
		if isStream(r) {
			release, ok := h.admitStream(w, r, who)
			if !ok {
				return
			}
			defer release()
		}
		next.ServeHTTP(w, r)
	}))
}

// recoverPanic must be deferred directly.
func (h *Host) recoverPanic(w http.ResponseWriter, r *http.Request) {
	if v := recover(); v != nil && v != http.ErrAbortHandler {
		h.Log.Error("page panicked", "path", r.URL.Path, "panic", v, "stack", string(debug.Stack()))
		http.Error(w, broken, http.StatusInternalServerError)
	}
}

// leftByTimeout reports a timed-out session as a sign-out. The page's countdown ends just after the session does.
func (h *Host) leftByTimeout(r *http.Request) {
	if who := h.Sessions.lastHolder(r); !who.IsVisitor() && h.Left != nil {
		h.Sessions.end(who)
		h.Left(who)
	}
}

// HelpPath is where a staff channel serves the manual.
const HelpPath = "/help"

// lets reports whether a path is open before the deed is done: what leads to it, explains it, and leads out.
func (f *First) lets(path string) bool {
	page, _, _ := strings.Cut(f.Page, "?")
	return path == page || path == "/do/"+string(f.Deed) || slices.Contains(f.Open, path) || isFramePath(path)
}

// isFramePath reports whether every page needs a path. For an unfinished sign-in, the shared stream carries only alarms.
func isFramePath(path string) bool {
	frame := []string{sharedStreamPath, screen.LookPath, screen.LeavePath, screen.KeepAlivePath}
	return slices.Contains(frame, path) || strings.HasPrefix(path+"/", HelpPath+"/") || strings.HasPrefix(path, screen.AssetPrefix)
}

const retryPause = 150 * time.Millisecond
