package web

import (
	"io"
	"net/http"
	"strings"

	"xiangyi/protocol/care/screen"
)

// HostApp is the app that signed a resident in. The zero value is none.
type HostApp struct {
	Issuer string `json:"issuer"`
	Framed bool   `json:"framed,omitzero"` // the session lives in that app's frame
	Look   string `json:"look,omitzero"`   // in place of lookCookie, which a browser keeps from another site's frame
}

// frameCookie is the only cookie that a browser sends from another site's frame. It is partitioned by the framing site.
func (s *Sessions) frameCookie(value string) *http.Cookie {
	return &http.Cookie{
		Name: s.FrameCookie, Value: value, Path: "/",
		HttpOnly: true, Secure: true, SameSite: http.SameSiteNoneMode, Partitioned: true,
	}
}

func (s *Sessions) dropFrameCookie(w http.ResponseWriter) {
	if s.FrameCookie != "" {
		c := s.frameCookie("")
		c.MaxAge = -1
		http.SetCookie(w, c)
	}
}

// CookieOf returns a request's session cookie. A frame on the channel's own site gets both, and then the frame's counts.
func (s *Sessions) CookieOf(r *http.Request) (*http.Cookie, error) {
	if c, err := r.Cookie(s.FrameCookie); err == nil {
		return c, nil
	}
	return r.Cookie(s.Cookie)
}

// FramedBy names the host app in whose frame a request's session began, or is empty. The session may be over: the
// answer to a late form can be first aid, which the frame must still show.
func (s *Sessions) FramedBy(r *http.Request) (issuer string) {
	if s.FrameCookie == "" {
		return ""
	}
	c, err := s.CookieOf(r)
	if err != nil {
		return ""
	}
	if who, _ := s.open(c.Value); who.App.Framed {
		return who.App.Issuer
	}
	return ""
}

// frameAncestors lists the origins that may frame the answer to a request, as a Content-Security-Policy does.
func (h *Host) frameAncestors(r *http.Request) string {
	issuer := h.Sessions.FramedBy(r)
	if issuer == "" || h.FrameOrigins == nil {
		return ""
	}
	return strings.Join(h.FrameOrigins(issuer), " ")
}

// restoreFrameLook puts the look that was chosen in a frame first among a request's cookies, where lookOf reads it.
func restoreFrameLook(r *http.Request, who Session) {
	if who.App.Look != "" {
		r.Header["Cookie"] = append([]string{lookCookie + "=" + who.App.Look}, r.Header["Cookie"]...)
	}
}

const frameClosed = "已经退出。要继续办理，请回到原来的应用重新进入。急症请马上打 120。\n" +
	"You are signed out. To go on, open this service again from the app. In an emergency call 120."

// leavesFrame reports whether a request ends a framed session, or opens a page after its end. Both would lead on to a
// visitor's page, which cannot be framed. A link that signs in anew is not such a page.
func (h *Host) leavesFrame(r *http.Request) bool {
	if h.Sessions.FramedBy(r) == "" {
		return false
	}
	if r.Method == http.MethodPost {
		return r.URL.Path == screen.LeavePath
	}
	signsIn := strings.HasPrefix(r.URL.Path, h.FrameEntry)
	return !signsIn && InFrame(r) && h.Sessions.Stale(r)
}

// InFrame reports whether a browser asks for the document of a frame.
func InFrame(r *http.Request) bool { return r.Header.Get("Sec-Fetch-Dest") == "iframe" }

func (h *Host) inAppFrame(r *http.Request) bool { return InFrame(r) && h.Sessions.FramedBy(r) != "" }

// closeFrame signs out, and says so in a text without links.
func (h *Host) closeFrame(w http.ResponseWriter, r *http.Request) {
	h.SignOut(w, r)
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = io.WriteString(w, frameClosed) // the reader may have gone
}
