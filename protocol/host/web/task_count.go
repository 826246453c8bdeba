package web

import (
	"net/http"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	taskCountView protocol.ActionName = "today.count"
	// taskCountValidity spares a scan of the open tasks for each page; see countIsValid.
	taskCountValidity = time.Minute
)

// taskCount is the number for a staff page's header, or empty. The home page has its own, which is live.
func (h *Host) taskCount(r *http.Request, who Session) string {
	view, _ := h.Engine.View(taskCountView)
	if h.forResidents() || h.stillSigningIn(who) || !slices.Contains(view.Roles, who.Actor.Role) {
		return ""
	}
	if r.URL.Path == "/" {
		h.forgetCounts(who)
		return ""
	}
	if kept, ok := h.taskCounts.Get(who.Actor.ID); ok && h.countIsValid(r.Context(), who, kept.stamp, taskCountValidity) {
		return kept.value
	}
	ctx, stamp := h.stampCount(r.Context(), who)
	body, err := h.Engine.Show(ctx, care.Request{Actor: h.Actor(who), Name: taskCountView})
	if err != nil {
		return "?" // the page itself may be readable, and the home page says what is wrong
	}
	text := screen.TaskCount(body.(int))
	h.taskCounts.Set(who.Actor.ID, keptCount[string]{stamp, text})
	return text
}

// forgetCounts has the next page count the tasks and the menu again, as after the user's own action.
func (h *Host) forgetCounts(who Session) {
	h.taskCounts.Delete(who.Actor.ID)
	h.menuCounts.Delete(who.Actor.ID)
}
