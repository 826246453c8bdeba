package visit

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/reception"
)

func (ports Ports) queueActions() []care.Action {
	action := func(name protocol.ActionName, title string, roles ...care.Role) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: roles, Place: care.AtStation, Purpose: care.ForBooking, Lane: protocol.Clinical,
		}
	}
	checkIn := action("visit.check-in", "到站取号", care.Roles(care.Reception, care.Resident)...)
	checkIn.Errand = care.ErrandBooking
	return []care.Action{
		care.Do(checkIn, func(d *care.Deed, in care.AboutPerson) error {
			if err := needPatient(d, in.Person); err != nil {
				return err
			}
			if d.Actor.Role == care.Resident {
				if err := care.NeedConsent(d, d.Actor, in.Person, care.ConsentBasic); err != nil {
					return err
				}
			}
			return reception.CheckIn(d, in.Person)
		}),
		care.Do(action("visit.call", "叫号接诊", care.Doctor), ports.call),
		care.Do(action("visit.call-next", "呼叫下一位", care.Doctor), ports.callNext),
		care.Do(action("visit.release", "调整候诊状态", care.Reception...), release),
		remindUnsaved,
	}
}

func needPatient(r protocol.Reader, person care.ID) error {
	there, err := care.Exists(r, care.ResidentKind.Ref(person))
	if err != nil {
		return err
	}
	if !there {
		return protocol.Refuse("no-such-person", "没有找到这位居民，请先登记")
	}
	return care.NeedNoDeath(r, person)
}

type roomInput struct {
	Room int `json:"room,omitzero"` // zero: not chosen
}

func (in roomInput) Check() error {
	if in.Room < 0 || in.Room > reception.MaxRooms {
		return protocol.Refuse("bad-input", "诊室编号是 1 到 %d", reception.MaxRooms)
	}
	return nil
}

type callInput struct {
	care.AboutPerson
	roomInput
	Present bool    `json:"present,omitzero"` // in the room already, so not announced
	From    care.ID `json:"from,omitempty"`   // the colleague from whom the doctor takes over
	Back    bool    `json:"back,omitzero"`    // to a visit of today, so no new note is due
}

// call leaves the patient with a colleague whom the input does not name. The visit page then says who that is.
func (ports Ports) call(d *care.Deed, in callInput) error {
	if err := needPatient(d, in.Person); err != nil {
		return err
	}
	a, err := reception.Numbered(d, in.Person)
	if err != nil {
		return err
	}
	if a.HeldAgainst(d.Actor.ID) && a.Doctor != in.From {
		return nil
	}
	a.Set(d, reception.Called)
	a.Room = in.Room
	if in.Back {
		a.Claimed = care.Midnight(d) // any note of today counts as seen
	}
	if !in.Present {
		a.Announced = d.Now()
	}
	if err := a.Save(d); err != nil {
		return err
	}
	if err := reception.ReturnUnsaved(d, a.ID); err != nil {
		return err
	}
	return ports.Monitor.Clear(d, reception.Terminal(in.Room), in.Person)
}

// callNext passes over those without a number, who would not know their call, unless their reading is critical.
func (ports Ports) callNext(d *care.Deed, in roomInput) error {
	queue, _, err := ports.waiting(d) // the cap leaves out nobody who would be called
	if err != nil {
		return err
	}
	for _, w := range queue {
		if w.State == reception.Waiting || w.Number == 0 && w.critical {
			return ports.call(d, callInput{AboutPerson: care.AboutPerson{Person: w.Person}, roomInput: in})
		}
	}
	return protocol.Refuse("nobody-waits", "现在没有候诊的患者").Offer("/")
}

type releaseInput struct {
	care.AboutPerson
	State string `json:"state"`
}

// releaseLabels name the states that staff may set.
var releaseLabels = map[string]string{
	reception.Waiting: "叫错了，退回候诊", reception.Passed: "过号", reception.Left: "已离开", reception.Cancelled: "取错号",
}

func release(d *care.Deed, in releaseInput) error {
	a, err := reception.Of(d, in.Person)
	if err != nil {
		return err
	}
	seen, err := a.Seen(d)
	switch {
	case err != nil:
		return err
	case releaseLabels[in.State] == "":
		return protocol.Refuse("bad-input", "没有这种候诊状态")
	case a.Number == 0, seen, a.HeldAgainst(d.Actor.ID):
		return protocol.Refuse("not-waiting", "这位患者已经接诊，或今天没有取号").Offer("/")
	}
	a.Set(d, in.State)
	return a.Save(d)
}
