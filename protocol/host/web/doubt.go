package web

import (
	"context"
	"net/http"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
)

// doubtCookie names the screening whose question is on the screen, so that any node sees the resident leave it.
const doubtCookie = "xy_doubt"

func (h *Host) setDoubt(w http.ResponseWriter, id care.ID) {
	cookie := http.Cookie{
		Name: doubtCookie, Value: string(id), Path: "/", HttpOnly: true, Secure: h.Sessions.Secure || overTLS(w),
		SameSite: http.SameSiteLaxMode,
	}
	if id == "" {
		cookie.MaxAge = -1
	}
	http.SetCookie(w, &cookie)
}

// awaitAnswer calls a doctor when a screening's question is due. The clerk does that too, within a minute, in case
// this host stops first.
func (h *Host) awaitAnswer(w http.ResponseWriter, who Session, id care.ID) {
	h.setDoubt(w, id)
	if h.Channel == care.Kiosk {
		h.asked.Store(&screening.Unanswered{Screening: id, Left: true, By: who.Actor.ID})
	}
	time.AfterFunc(screening.ConfirmWithin, func() {
		select {
		case <-h.stop:
		default:
			h.unanswered(screening.Unanswered{Screening: id})
		}
	})
}

// noticeLeaving calls a doctor if the request leaves a question unanswered.
func (h *Host) noticeLeaving(w http.ResponseWriter, r *http.Request) {
	if !r.URL.Query().Has(hidden) {
		h.visitorLeft()
	}
	cookie, err := r.Cookie(doubtCookie)
	if err != nil || r.URL.Path == screening.ConfirmPath(care.ID(cookie.Value)) {
		return
	}
	h.setDoubt(w, "")
	// Lifting the card ends the session before this request, so a kiosk remembers whom it asked.
	if asked := h.asked.Load(); asked != nil && asked.Screening == care.ID(cookie.Value) {
		h.unanswered(*asked)
		return
	}
	if who := h.Sessions.Of(r); !who.IsVisitor() && care.ID(cookie.Value).Valid() {
		h.unanswered(screening.Unanswered{Screening: care.ID(cookie.Value), Left: true, By: who.Actor.ID})
	}
}

// unanswered outlives its request. After a failure the clerk opens the task.
func (h *Host) unanswered(in screening.Unanswered) {
	ctx, cancel := context.WithTimeout(context.Background(), emergencyWait)
	defer cancel()
	input, err := protocol.Encode(in)
	if err == nil {
		_, err = h.Do(ctx, care.Request{Actor: care.Machine("alarm"), Name: screening.UnansweredAction, Input: input})
	}
	if err != nil {
		h.Log.Warn("unanswered doubt left to the clerk", "err", err)
	}
}
