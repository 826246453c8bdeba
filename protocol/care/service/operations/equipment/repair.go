package equipment

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// menders may say who mends something, and what was done.
var menders = []care.Role{care.Doctor, care.Operator}

// Handling is the input of equipment.handle.
type Handling struct {
	ID    care.ID   `json:"id"`
	Owner Owner     `json:"owner"`
	Due   time.Time `json:"due,omitzero"` // a day; zero leaves it
	Text  string    `json:"text,omitempty"`
}

// Check implements care.Checked.
func (in Handling) Check() error {
	switch {
	case !slices.Contains([]Owner{OfStation, OfVendor, OfCounty}, in.Owner):
		return protocol.Refuse("no-owner", "请选择由谁来处理").OnField("owner")
	case len([]rune(in.Text)) > 300:
		return protocol.Refuse("too-long", "请写得短一点，300 字以内").OnField("text")
	}
	return nil
}

// handle says who mends it, until when, and what was done.
func handle() care.Action {
	return care.Do(care.Action{
		Name: "equipment.handle", Title: "处理设备故障", Roles: menders, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Handling) error {
		r, err := find(d, in.ID)
		if err != nil {
			return err
		}
		if r.State != "open" {
			return protocol.Refuse("mended", "这个故障已经好了，不用再处理").Offer("/equipment")
		}
		text := strings.TrimSpace(in.Text)
		if !in.Due.IsZero() {
			if in.Due.Before(d.Now().Add(-day)) || in.Due.After(d.Now().AddDate(1, 0, 0)) {
				return protocol.Refuse("bad-date", "日期要在今天以后、一年以内").OnField("due")
			}
			end := in.Due.In(care.Zone).Add(day - time.Second) // until the end of that day
			r.Late = r.Late && end.Before(d.Now())
			r.Due = end
		}
		r.Owner, r.Set = in.Owner, d.Now()
		if text != "" {
			r.Notes = append(r.Notes, Note{d.Now(), d.Actor.ID, text})
		}
		return care.Put(d, RepairKind, in.ID, &r)
	})
}

// find reads a repair that this place may see: a station has its own alone.
func find(r protocol.Reader, id care.ID) (Repair, error) {
	missing := protocol.Refuse("not-found", "没有找到这个故障，请刷新后再看").Offer("/equipment")
	if !id.Valid() {
		return Repair{}, missing
	}
	v, _, err := care.Read(r, RepairKind, id)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && r.Site() != protocol.County && r.Site() != v.Site {
		return Repair{}, missing
	}
	return v, err
}

// Overdue is the input of equipment.escalate.
type Overdue struct {
	ID care.ID `json:"id"`
}

// escalate hands what passed its date to the county.
func escalate() care.Action {
	return care.Do(care.Action{
		Name: "equipment.escalate", Title: "设备故障过期未修", Roles: []care.Role{care.System}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Overdue) error {
		r, err := find(d, in.ID)
		if err != nil {
			return err
		}
		if r.State != "open" || r.Late || d.Now().Before(r.Due) {
			return protocol.Refuse("not-late", "这个故障没有过期")
		}
		r.Late, r.Owner, r.Set = true, OfCounty, d.Now()
		return care.Put(d, RepairKind, in.ID, &r)
	})
}

// chores lists what passed its date.
func chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	late, err := care.All(r, RepairKind, RepairsByState.Where("open").Before(r.Now()).NewestFirst())
	var out []care.Request
	for _, f := range late {
		if f.Value.Late {
			continue
		}
		in, err := protocol.Encode(Overdue{f.Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("clerk"), Name: "equipment.escalate", Input: in})
	}
	return out, err
}
