package web

import (
	"net/http"

	"xiangyi/protocol/care/screen"
)

// firstAidPath shows a kiosk's last first aid to whoever stands there, after the turn in which it was given.
const firstAidPath = "/first-aid"

// shownFirstAid is all that outlasts the turn. It has no title, which would name the suspected condition.
type shownFirstAid struct {
	Flag  string
	Steps []string
	lang  screen.Lang
	mode  screen.Mode
	turn  Session // whose alarms the status follows
}

// Today reports whether the advice is only to see a doctor today.
func (a *shownFirstAid) Today() bool { return a.Flag == "today" }

// keepAdvice lets first aid win on a page that also says to see a doctor today.
func (h *Host) keepAdvice(aid *shownFirstAid) {
	if aid.Today() {
		h.firstAid.CompareAndSwap(nil, aid)
		return
	}
	h.firstAid.Store(aid)
}

// caller is whose call a viewer follows: that of the ended turn while its advice stays. A status names no patient.
func (h *Host) caller(viewer Session) Session {
	if aid := h.firstAid.Load(); aid != nil && viewer.IsVisitor() {
		return aid.turn
	}
	return viewer
}

// AfterTurn is where the screen goes when a turn ends by itself: to the first aid if it shows some, to what follows
// a refused session, or else to exit.
func (h *Host) AfterTurn(exit string) string {
	if h.firstAid.Load() != nil {
		return firstAidPath
	}
	if ended := h.ended.Load(); ended != nil {
		return ended.next
	}
	return exit
}

// firstAidPage has no idle timer: it stays until somebody opens another page, or the next card comes.
func (h *Host) firstAidPage(w http.ResponseWriter, r *http.Request) {
	aid := h.firstAid.Load()
	if aid == nil || !h.Sessions.Of(r).IsVisitor() {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	h.Answer(w, r, http.StatusOK, "web/first-aid", aid, func(c *screen.Chrome) {
		c.Title, c.IdleLogout, c.FirstAidShown = "急症提示", false, nil
		if aid.Today() {
			c.Title = "请今天就看医生"
		}
		if !hasLook(r) {
			c.Lang, c.Mode = aid.lang, aid.mode
		}
	})
}
