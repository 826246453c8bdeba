package equipment

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Report is the action by which a station says how a device stands.
const Report protocol.ActionName = "equipment.report"

// soon is how long after a recovery the same fault is the same repair: a loose
// cable is one loose cable, however often it lets go in a day.
const soon = 12 * time.Hour

// Said is the input of equipment.report.
type Said struct {
	Name     care.ID   `json:"name"`
	Sort     Sort      `json:"sort"`
	Model    string    `json:"model,omitempty"`
	Firmware string    `json:"firmware,omitempty"`
	Terminal care.ID   `json:"terminal,omitempty"`
	Used     time.Time `json:"used,omitzero"`
	Due      time.Time `json:"due,omitzero"`
	Faults   []Fault   `json:"faults,omitempty"`
	Removed  bool      `json:"removed,omitzero"`

	// Unconfirmed is why a device without Faults is not known to work: a state such as NeverHeard, or a fault that
	// opens no repair yet, such as Offline at night.
	Unconfirmed Fault `json:"unconfirmed,omitempty"`
}

// Check implements care.Checked.
func (in Said) Check() error {
	known := slices.Contains([]Sort{Instrument, Printer, Reader, Box}, in.Sort)
	if !deviceID("a", in.Name).Valid() || !known || len(in.Faults) > len(rules) || len(in.Model)+len(in.Firmware) > 200 {
		return protocol.Refuse("bad-report", "这一条的内容不完整")
	}
	return nil
}

// report writes how a device stands, opens a repair for each new fault, and ends
// those of which the fault is gone.
func report() care.Action {
	return care.Do(care.Action{
		Name: Report, Title: "设备状态", Roles: []care.Role{care.System}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in Said) error {
		id := deviceID(d.Site(), in.Name)
		was, _, err := care.Read(d, DeviceKind, id)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		v := Device{Site: d.Site(), Name: in.Name, Sort: in.Sort, Model: in.Model, Firmware: in.Firmware, Terminal: in.Terminal,
			Used: in.Used, Due: in.Due, Repairs: was.Repairs, Removed: in.Removed, At: d.Now(), Rest: was.Rest,
			Unconfirmed: in.Unconfirmed}
		if in.Removed {
			in.Faults = nil
		}
		begun, ended := v.compare(&was, in.Faults, id)
		if _, err := care.Write(d, DeviceKind, inScopeOf(v.Site, DeviceKind.Ref(id)), &v); err != nil {
			return err
		}
		for _, t := range begun {
			if err := open(d, &v, t); err != nil {
				return err
			}
		}
		for _, t := range ended {
			if err := done(d, t.Repair); err != nil {
				return err
			}
		}
		return nil
	})
}

// compare turns faults into troubles: known ones stay, new ones get a repair, or
// the one that was ended of late.
func (v *Device) compare(was *Device, faults []Fault, id care.ID) (begun, ended []Trouble) {
	now := v.At
	for _, t := range was.Healed {
		if now.Sub(t.Since) < soon && !slices.Contains(faults, t.Fault) {
			v.Healed = append(v.Healed, t)
		}
	}
	for _, t := range was.Troubles {
		if slices.Contains(faults, t.Fault) {
			v.Troubles = append(v.Troubles, t)
			continue
		}
		ended = append(ended, t)
		v.Healed = append(v.Healed, Trouble{t.Fault, now, t.Repair})
	}
	for _, f := range faults {
		of := func(t Trouble) bool { return t.Fault == f }
		if slices.ContainsFunc(v.Troubles, of) {
			continue
		}
		t := Trouble{Fault: f, Since: now}
		if i := slices.IndexFunc(was.Healed, of); i >= 0 && now.Sub(was.Healed[i].Since) < soon {
			t.Repair = was.Healed[i].Repair
		} else {
			v.Repairs++
			t.Repair = repairID(id, v.Repairs)
		}
		v.Troubles, begun = append(v.Troubles, t), append(begun, t)
	}
	return begun, ended
}

// open opens a repair, or opens it again.
func open(d *care.Deed, v *Device, t Trouble) error {
	r, _, err := care.Read(d, RepairKind, t.Repair)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	if err != nil {
		rule := ruleOf(t.Fault)
		r = Repair{Site: v.Site, Device: v.Name, Sort: v.Sort, Model: v.Model, Fault: t.Fault, Opened: d.Now(), Owner: rule.owner,
			Due: d.Now().Add(rule.within), Set: d.Now()}
	} else {
		r.Notes = append(r.Notes, Note{d.Now(), d.Actor.ID, again})
	}
	r.State, r.Closed = "open", time.Time{}
	if _, err := care.Write(d, RepairKind, inScopeOf(v.Site, RepairKind.Ref(t.Repair)), &r); err != nil || t.Fault != UnsentLost {
		return err
	}
	return openUnsentTask(d, v, t.Repair)
}

// again is the note of a fault that came back.
const again = "好了以后又出现了"

func done(d *care.Deed, id care.ID) error {
	r, _, err := care.Read(d, RepairKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil // this box was restored, and the record is on its way
	}
	if err != nil {
		return err
	}
	r.State, r.Closed = "done", d.Now()
	return care.Put(d, RepairKind, id, &r)
}

// Last lists what a station said of its devices, but for those that it has no more.
func Last(r protocol.Reader, site protocol.Site) ([]Said, error) {
	found, err := care.All(r, DeviceKind, DevicesBySite.Where(string(site)))
	var out []Said
	for i := range found {
		v := &found[i].Value
		if v.Removed {
			continue
		}
		out = append(out, v.said())
	}
	return out, err
}
