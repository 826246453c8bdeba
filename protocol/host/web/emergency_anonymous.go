package web

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// healthQuestionField marks a search form in which a resident describes symptoms.
const healthQuestionField = "_health"

// screenQuestion raises the alarm for a question that is answered without being stored. It keeps the sign, and no text.
func (h *Host) screenQuestion(r *http.Request) {
	if !r.PostForm.Has(healthQuestionField) || !h.forResidents() {
		return
	}
	said := screening.AnonymousComplaint{
		Text:    strings.ToValidUTF8(r.PostForm.Get(sought), ""),
		Symptom: r.PostForm.Get("symptom"),
		Answers: r.PostForm.Get("answers"),
	}
	if said.Answers == "" { // a new complaint
		h.visitorLeft()
	}
	_, result, _ := said.Assess() // the page refuses a wrong answer
	h.visitor.await("", nil)
	if result.Task != triage.Alarm && !result.Pressing { // nobody can call a visitor back
		return
	}
	flag := cmp.Or(result.Flag, result.Suspected)
	if result.Confirm {
		if h.Channel == care.Kiosk {
			h.visitor.await(flag, h.visitorLeft)
		}
		return
	}
	if who := h.Sessions.Of(r); !who.IsVisitor() {
		h.raiseAlarm(r, who, &care.Action{}, danger{flag: flag})
		return
	}
	h.alarmAtKiosk(flag)
}

// screenOverlong gives the red flag of a question that is refused for its length. Nobody is asked back, so a pressing
// doubt counts. Its beginning is assessed like any complaint, and all of it is searched for signs.
func (h *Host) screenOverlong(r *http.Request) string {
	if !h.forResidents() {
		return ""
	}
	h.visitorLeft()
	text := []rune(strings.ToValidUTF8(r.PostForm.Get(sought), ""))
	beginning := triage.Case{Text: string(text[:min(len(text), triage.MaxText)])}
	if flag := triage.Default().Assess(beginning).UnaskedFlag(); flag != "" {
		return flag
	}
	return screening.RedFlag(string(text))
}

// visitorSign is the danger sign about which a kiosk is asking somebody anonymous. It is kept in memory only.
type visitorSign struct {
	mu   sync.Mutex
	flag string
	due  *time.Timer
}

// await replaces the sign, and returns the one before. An empty flag is none.
func (v *visitorSign) await(flag string, overdue func()) (before string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.due != nil {
		v.due.Stop()
	}
	if before, v.flag = v.flag, flag; flag != "" {
		v.due = time.AfterFunc(screening.ConfirmWithin, overdue)
	}
	return before
}

// visitorLeft calls a doctor to the kiosk if a sign still stands.
func (h *Host) visitorLeft() {
	if flag := h.visitor.await("", nil); flag != "" {
		h.alarmAtKiosk(flag)
	}
}

// alarmAtKiosk reports whether it called a doctor to this terminal. On a phone nobody knows where a visitor is.
func (h *Host) alarmAtKiosk(flag string) bool {
	if h.alarms == nil || h.Channel != care.Kiosk {
		return false
	}
	input, err := protocol.Encode(care.KioskDanger{Terminal: h.Terminal, Flag: flag})
	if err != nil {
		h.Log.Error("alarm not stored", "err", err)
		return false
	}
	ctx, cancel := context.WithTimeout(context.Background(), emergencyWait) // the person may leave the page at once
	defer cancel()
	if _, err := h.Do(ctx, care.Request{Actor: care.Machine("alarm"), Name: h.alarms.AtKiosk, Input: input}); err != nil {
		h.Log.Error("alarm not stored", "err", err)
		return false
	}
	return true
}
