package web

import (
	"net/http"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	// CallingPath shows how far a call for the village doctor has come.
	CallingPath = "/identity/calling"
	// signedOutPath says why a kiosk's session ended while a page stood open.
	signedOutPath = "/signed-out"
)

// endedTurn is a kiosk session that the engine refused in a live stream, where no response can say so.
type endedTurn struct {
	next string // the page that replaces the open one
	why  Sorry
	lang screen.Lang
	mode screen.Mode
}

// continuesAsVisitor reports whether a kiosk shows a page to a visitor once it is refused to the session: a call for
// help, or the answer to an unstored complaint, which may be first aid.
func (h *Host) continuesAsVisitor(r *http.Request, p *servedPage) bool {
	if h.Channel != care.Kiosk || !slices.Contains(p.view.Roles, care.Visitor) {
		return false
	}
	return p.Path == CallingPath || r.URL.Query().Has(hidden)
}

// endFromStream ends a session that was refused its open page. A kiosk becomes free, and AfterTurn names its next page.
func (h *Host) endFromStream(page *http.Request, who Session, p *servedPage, why *protocol.Refusal) {
	if h.Channel != care.Kiosk || who.IsVisitor() {
		h.Sessions.end(who)
		return
	}
	ended := &endedTurn{next: signedOutPath, why: Sorry{h.say(page, why), why.Code, why.Next}}
	ended.mode, ended.lang = lookOf(page)
	if h.continuesAsVisitor(page, p) {
		ended.next = page.URL.RequestURI()
	}
	h.ended.Store(ended) // first, or the page would follow the ended session home
	h.Sessions.end(who)
	if h.Left != nil {
		h.Left(who)
	}
}

// signedOutPage is shown once, so that its idle timer leads home.
func (h *Host) signedOutPage(w http.ResponseWriter, r *http.Request) {
	ended := h.ended.Swap(nil)
	if ended == nil {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	h.Answer(w, r, http.StatusOK, "web/sorry", ended.why, func(c *screen.Chrome) {
		c.Title, c.Back, c.Lang, c.Mode = "现在办不了", "/", ended.lang, ended.mode
	})
}

// forgetLastPage drops what would have followed the end of a turn on the page before.
func (h *Host) forgetLastPage() {
	h.firstAid.Store(nil)
	h.ended.Store(nil)
}
