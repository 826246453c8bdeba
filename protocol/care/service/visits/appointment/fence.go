package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// BySlot is the input of what concerns one slot.
type BySlot struct {
	Slot care.ID `json:"slot"`
}

// RepossessInput takes a slot by force.
type RepossessInput struct {
	Slot   care.ID `json:"slot"`
	Reason string  `json:"reason"`
}

// Check implements care.Checked.
func (in RepossessInput) Check() error {
	if len([]rune(in.Reason)) < 4 {
		return protocol.Refuse("reason-missing", "强制收回要写明原因").OnField("reason")
	}
	return nil
}

// repossess takes a slot from a station by force, at any time. What the station
// may have sold meanwhile will stand behind the fence. The county does it itself for a
// station that was closed.
var repossess = care.Do(care.Action{
	Name: "appointment.repossess", Title: "强制收回号源", Roles: []care.Role{care.Supervisor, care.System},
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in RepossessInput) error {
	s, rec, err := lent(d, in.Slot)
	if err != nil {
		return err
	}
	return take(d, &rec, s, in.Reason)
})

// lent reads a slot that a station holds and that nobody is known to have
// bought.
func lent(d *care.Deed, id care.ID) (Slot, protocol.Record, error) {
	s, rec, err := readSlot(d, id)
	switch {
	case err != nil:
		return s, rec, err
	case s.Holder == d.Site():
		return s, rec, notLent()
	case s.State == SlotBooked:
		return s, rec, protocol.Refuse("slot-sold", "这个号已经约出，不能收回")
	}
	return s, rec, nil
}

func notLent() error { return protocol.Refuse("not-lent", "这个号就在县里，不用收回") }

// take has the county write a slot that another site may hold.
func take(d *care.Deed, rec *protocol.Record, s Slot, reason string) error {
	draft := s.Take(rec, reason, campus(s.Org))
	_, err := care.Write(d, SlotKind, draft, &s)
	return err
}
