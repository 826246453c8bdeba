package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Confirm is the action by which the person who has the turn says that a reading which may be late is the one on the
// device's display.
const Confirm protocol.ActionName = "exam.confirm"

// Confirmation is the input of Confirm.
type Confirmation struct {
	Session care.ID `json:"session"`
	Reading care.ID `json:"reading"`
}

// Offer asks the person who has the turn to compare a held reading with the device's display.
type Offer struct {
	Confirmation
	Figures []Figure
}

// Button confirms the reading, and returns to the turn's page, which then has the result.
func (o Offer) Button() screen.Button {
	return screen.Button{
		Label:  "一样，是我刚测的",
		Icon:   "check",
		Action: "/do/" + string(Confirm),
		Fields: []screen.Hidden{
			{Name: "session", Value: string(o.Session)},
			{Name: "reading", Value: string(o.Reading)},
			{Name: "next", Value: waitPath(o.Session)},
		},
	}
}

// doubtedIn reports whether the reading came in a turn, and is held only because it may be an earlier person's.
func (h *Held) doubtedIn(session care.ID) bool {
	return h.Why == heldMaybeLate && slices.Index(h.Turns, session) == 0
}

// confirmable reports whether the person of the reading's turn can be taken to be still at the device.
func (h *Held) confirmable(s *Session, now time.Time) bool {
	return s.Ended.IsZero() && now.Before(h.Reading.Received.Add(SessionLasts))
}

var confirm = care.Do(care.Action{
	Name: Confirm, Title: "对照仪器确认读数", Roles: care.Roles(care.Resident),
	Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.AtStation,
}, func(d *care.Deed, in Confirmation) error {
	s, _, err := care.Read(d, SessionKind, in.Session)
	if err != nil {
		return gone(err)
	}
	if err := d.Own(s.Person); err != nil {
		return err
	}
	h, err := care.ReadOrNone(d, HeldKind, in.Reading)
	if err != nil {
		return err
	}
	answer, err := s.answer(d, in.Session)
	if err != nil {
		return err
	}
	agreed, err := care.Consented(d, s.Person, care.ConsentHealth)
	if err != nil {
		return err
	}
	offered := h.State == Waiting && h.doubtedIn(in.Session) && h.confirmable(&s, d.Now())
	if !offered || answer != "" || !agreed {
		return protocol.Refuse("no-session", "这次测量已经结束").Offer("/exam")
	}
	o := h.Reading
	o.Person, o.Session = s.Person, in.Session
	return h.fileAs(d, in.Reading, &o)
})
