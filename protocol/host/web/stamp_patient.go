package web

import (
	"encoding/hex"
	"net/http"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/seal"
)

// patientField ties a resident's form to the patient whom its page named, and at a kiosk also to that turn. Many actions
// take their patient from the session, which another tab or the next card may have changed.
const patientField = "_for"

const otherPatient protocol.Code = "other-patient"

func (h *Host) patientAlias(who Session) string {
	parts := [][]byte{[]byte(who.Actor.ID), []byte(care.Self(who.Actor))}
	if h.Channel == care.Kiosk {
		parts = append(parts, strconv.AppendInt(nil, who.Since.UnixNano(), 10))
	}
	key := seal.Derive(h.Sessions.Key[:], "form patient", parts...)
	return hex.EncodeToString(key[:8])
}

// bindForms adds patientField to a resident's forms.
func (h *Host) bindForms(r *http.Request, page *htmlform.Page) {
	if h.Channel != care.Phone && h.Channel != care.Kiosk {
		return
	}
	who := h.Sessions.Of(r)
	if who.IsVisitor() {
		return
	}
	alias := h.patientAlias(who)
	for _, form := range page.Forms {
		if form.Posts() {
			form.PrependHidden(patientField, alias)
		}
	}
}

// checkPatient refuses a form that was drawn for another patient than the session's.
func (h *Host) checkPatient(r *http.Request, who Session) error {
	alias := r.PostForm.Get(patientField)
	if alias == "" || who.IsVisitor() || alias == h.patientAlias(who) {
		return nil
	}
	return protocol.Refuse(otherPatient, "这一页打开以后换过人，所以没有提交。请回首页，看清是替谁办，再办一次").Offer("/")
}

// formPatient is whom a failed form's alarm is about: the page's patient if the resident can still act for them, and
// otherwise the resident, who holds the phone.
func (h *Host) formPatient(r *http.Request, who Session) care.ID {
	if h.checkPatient(r, who) == nil {
		return care.Self(who.Actor)
	}
	for _, ward := range h.wards(r, who.Actor.ID) {
		who.Actor.For = ward.ID
		if h.checkPatient(r, who) == nil {
			return ward.ID
		}
	}
	return who.Actor.ID
}
