package web

import (
	"errors"
	"net/http"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// screeningField, in a form that switches the patient, names the screening whose complaint goes with the switch.
const screeningField = "screening"

// What the host runs when the answer to screening.WhoQuestion switches the session to another patient.
const (
	resubmissionView protocol.ActionName = "triage.resubmission" // with "id" and "patient"; gives a screening.Resubmission
	confirmAction    protocol.ActionName = "triage.confirm"
)

// patients lists the resident, then everybody for whom they may act.
func (h *Host) patients(r *http.Request, who Session) []screen.Patient {
	self := care.Self(who.Actor)
	all := []screen.Patient{{Current: self == who.Actor.ID}}
	for _, ward := range h.wards(r, who.Actor.ID) {
		all = append(all, screen.Patient{Ward: string(ward.ID), Name: ward.Name, Current: ward.ID == self})
	}
	return all
}

// patientLine names the patient of a resident's page. A ward has their whole name, since siblings share a masked one.
// own says that the page shows the resident's own record, which stays open to them while they act for a ward.
func (h *Host) patientLine(r *http.Request, who Session, p servedPage, own bool) *screen.PatientLine {
	if !p.NamesPatient || who.Actor.Role != care.Resident {
		return nil
	}
	line := &screen.PatientLine{Name: who.Name}
	if p.Restart == care.SamePage {
		line.Restart = r.URL.RequestURI()
	} else {
		line.Restart = p.Restart
	}
	if care.Self(who.Actor) == who.Actor.ID {
		return line
	}
	for _, patient := range h.patients(r, who) {
		if own && patient.Ward == "" || !own && patient.Current {
			line.Name = patient.Name
		}
	}
	return line
}

// ErrNotEntrusted means that the resident may not run this errand for the patient. The session must stay as it is, and
// the complaint goes on, at the page that CarryOver returns, as one about somebody else.
var ErrNotEntrusted = errors.New("not entrusted with this errand")

// CarryOver enters the complaint that a form names again, as the patient to whom the session is about to switch, and
// withdraws the first record. It returns the page on which the resident goes on, or back if the form names none.
// The new record is written first, so a failure leaves the complaint and its open question on record.
func (h *Host) CarryOver(w http.ResponseWriter, r *http.Request, to Session, back string) (string, error) {
	screeningID := care.ID(r.PostFormValue(screeningField))
	if screeningID == "" {
		return back, nil
	}
	from := h.Sessions.Of(r)
	input, err := protocol.Encode(map[string]care.ID{"id": screeningID, "patient": care.Self(to.Actor)})
	if err != nil {
		return "", err
	}
	shown, err := h.Engine.Show(r.Context(), care.Request{Actor: h.Actor(from), Name: resubmissionView, Input: input})
	if err != nil {
		return "", err
	}
	again, _ := shown.(screening.Resubmission)
	entered, err := h.doAs(r, to, again.Action, again.Input)
	no, refused := protocol.AsRefusal(err)
	if refused && no.Code == "no-consent" && len(to.Errands) == 0 {
		return no.Next + "?ask=1&back=" + url.QueryEscape(screening.ConfirmPath(screeningID)), nil // a guardian can give it
	}
	if refused { // it is still not the first patient's complaint
		other, err := h.doAs(r, from, confirmAction, whoAnswer(screeningID, triage.Yes, screening.ChoiceOther))
		if err != nil {
			h.Log.Warn("enquiry not marked as somebody else's", "err", err)
		} else if no.Code == "not-asked" {
			return h.pageAfter(w, from, other, again.Back), ErrNotEntrusted
		}
	}
	if err != nil {
		return "", err
	}
	if _, err := h.doAs(r, from, confirmAction, whoAnswer(screeningID, triage.Yes, screening.ChoiceRefiled)); err != nil {
		h.Log.Warn("refiled enquiry not withdrawn", "err", err) // the new record may be an emergency, whose page must follow
	}
	next := entered
	if entered.Asks != "" {
		if next, err = h.doAs(r, to, confirmAction, whoAnswer(entered.Asks, triage.No, "")); err != nil {
			return "", err
		}
	}
	return h.pageAfter(w, to, next, strings.ReplaceAll(again.Next, "{about}", url.PathEscape(string(entered.About.ID)))), nil
}

// pageAfter is the page of the question that an answer leaves open, or else result.
func (h *Host) pageAfter(w http.ResponseWriter, who Session, a care.Answer, result string) string {
	if a.Asks == "" {
		return result
	}
	if !a.Untimed {
		h.awaitAnswer(w, who, a.Asks)
	}
	return screening.ConfirmPath(a.Asks)
}

func whoAnswer(screeningID care.ID, value triage.Answer, choice string) map[string]any {
	return map[string]any{"id": screeningID, "question": screening.WhoQuestion, "value": value, "choice": choice}
}

// doAs runs one of the several actions of a form, each under a key of its own.
func (h *Host) doAs(r *http.Request, who Session, name protocol.ActionName, in any) (care.Answer, error) {
	input, err := protocol.Encode(in)
	if err != nil {
		return care.Answer{}, err
	}
	key := FormKey(r.PostFormValue("key"), name, input)
	return h.Do(r.Context(), care.Request{Actor: h.Actor(who), Name: name, Input: input, Key: key})
}
