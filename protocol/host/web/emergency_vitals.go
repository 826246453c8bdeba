package web

import (
	"context"
	"maps"
	"net/http"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// holdCriticalAction takes the fields "person" and "vitals" of a refused form.
const holdCriticalAction protocol.ActionName = "exam.hold-critical"

// holdCritical raises the alarm for the vital signs in a form that a contested name keeps from being saved. Any other
// refused form comes back, and rings when it is saved.
func (h *Host) holdCritical(r *http.Request, who Session) {
	refused, _ := h.Engine.Action(protocol.ActionName(r.PathValue("action")))
	hold, exists := h.Engine.Action(holdCriticalAction)
	if !exists || refused.Name == "" || !refused.Takes("vitals") {
		return
	}
	form := maps.Clone(r.PostForm)
	input, err := hold.FromForm(form)
	for ; err != nil; input, err = hold.FromForm(form) { // a value that cannot be read does not hide the others
		no, unreadable := protocol.AsRefusal(err)
		if !unreadable || form[no.Field] == nil {
			h.Log.Error("alarm not stored", "err", err)
			return
		}
		delete(form, no.Field)
	}
	q := care.Request{Actor: h.Actor(who), Name: hold.Name, Input: input, Key: FormKey(form.Get("key"), hold.Name, input)}
	if _, err := h.Do(context.WithoutCancel(r.Context()), q); err != nil {
		h.Log.Error("alarm not stored", "err", err)
	}
}
