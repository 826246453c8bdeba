package web

import (
	"context"
	"net/http"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/triage"
)

// healthQuestionField marks a search form in which a resident describes symptoms.
const healthQuestionField = "_health"

// screenQuestion raises the alarm for a question that is answered without being stored. It keeps the sign, and no text.
func (h *Host) screenQuestion(r *http.Request) {
	if !r.PostForm.Has(healthQuestionField) || !h.forResidents() {
		return
	}
	said := care.Complaint{Text: strings.ToValidUTF8(r.PostForm.Get(sought), "")}
	flag := triage.Default().Assess(said.Case()).Flag
	if flag == "" {
		return
	}
	if who := h.Sessions.Of(r); !who.IsVisitor() {
		h.raiseAlarm(r, who, &care.Action{}, danger{flag: flag})
		return
	}
	h.alarmAtKiosk(flag)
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
