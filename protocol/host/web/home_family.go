package web

import (
	"net/http"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// WardCard is somebody for whom the resident acts, on the resident's own home page.
type WardCard struct {
	care.Ward
	Steps  []parts.Pending
	ToDos  int  // all of them; Steps may be fewer
	Unread bool // they could not be read

	Renews, Asks bool
}

// Limits of the home page. 替家人办理 lists everybody, and each person's own home page leads to all their steps.
const (
	wardsOnPhone = 6
	wardsAtKiosk = 2
	stepsPerWard = 1
)

// wards lists those for whom a resident may act now.
func (h *Host) wards(r *http.Request, resident care.ID) []care.Ward {
	if _, served := h.Engine.View(care.FamilyView); !served {
		return nil
	}
	in, err := protocol.Encode(care.AboutPerson{Person: resident})
	var shown any
	if err == nil {
		shown, err = h.Engine.Show(r.Context(), care.Request{Actor: care.Machine("home"), Name: care.FamilyView, Input: in})
	}
	if err != nil {
		h.Log.Error("the home page cannot list the family", "err", err)
	}
	wards, _ := shown.([]care.Ward)
	return wards
}

// currentErrands reads the session's errands again, since the ward may have changed them after the relative switched.
func (h *Host) currentErrands(r *http.Request, who Session) []care.Errand {
	if actor := h.Actor(who); actor.Role == care.Resident && care.Self(actor) != actor.ID {
		for _, ward := range h.wards(r, actor.ID) {
			if ward.ID == actor.For {
				return ward.Errands
			}
		}
	}
	return who.Errands
}

// family reads each ward's steps as if the resident had switched to them, so that the engine applies the relation, its
// errands and special protection, and the read appears in the ward's access log.
func (h *Host) family(r *http.Request, who Session) (cards []WardCard) {
	actor := h.Actor(who)
	if actor.Role != care.Resident || care.Self(actor) != actor.ID {
		return nil
	}
	wards := h.wards(r, actor.ID)
	most, closed := wardsOnPhone, map[string]bool{}
	if h.Channel == care.Kiosk {
		most = wardsAtKiosk
	}
	if len(wards) > 0 && h.Closed != nil {
		closed = h.Closed(r.Context())
	}
	for _, ward := range wards[:min(len(wards), most)] {
		actor.For = ward.ID
		shown, err := h.Engine.Show(r.Context(), care.Request{Actor: actor, Name: parts.WaitingView, Input: []byte("{}")})
		if refusal, refused := protocol.AsRefusal(err); refused && endsSession(refusal) {
			return nil
		}
		waiting, _ := shown.(parts.Waiting)
		consults := ward.Allows(care.ErrandConsult)
		cards = append(cards, WardCard{
			Ward:   ward,
			Steps:  waiting.Steps[:min(len(waiting.Steps), stepsPerWard)],
			ToDos:  len(waiting.Steps),
			Unread: err != nil,
			Renews: consults && !closed["prescription"],
			Asks:   consults && !closed["consult"],
		})
	}
	return cards
}
