package vitalsigns

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ReportUnreadable is the action that puts a device message without any usable reading on the doctor's worklist.
const ReportUnreadable protocol.ActionName = "exam.unreadable"

// MaxExcerpt bounds each text of an Unreadable, in bytes.
const MaxExcerpt = 1024

// maxUnreadable is how many messages of one device wait at a time, so that a chatty device cannot bury other work.
const maxUnreadable = 10

// Unreadable is the input of exam.unreadable.
type Unreadable struct {
	Device   care.ID   `json:"device"`
	Terminal care.ID   `json:"terminal,omitempty"`
	Received time.Time `json:"received"`
	Problem  string    `json:"problem"` // for a technician; names the field
	Excerpt  string    `json:"excerpt"` // the topic and the start of the payload
}

// Check enforces the size limits.
func (in Unreadable) Check() error {
	if !in.Device.Valid() || len(in.Problem) > MaxExcerpt || len(in.Excerpt) > MaxExcerpt {
		return protocol.Refuse("bad-reading", "仪器发来的数据不完整，请再测一次")
	}
	return nil
}

func unreadable() care.Action {
	return care.Do(care.Action{
		Name: ReportUnreadable, Title: "记录无法解析的仪器消息", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.AtStation,
	}, func(d *care.Deed, in Unreadable) error {
		all, err := heldAt(d, d.Site())
		if err != nil {
			return err
		}
		open := 0
		for i := range all {
			if h := &all[i].Value; h.Why == heldUnreadable && h.Reading.Device == in.Device {
				if open++; open == maxUnreadable || h.Excerpt == in.Excerpt {
					return nil
				}
			}
		}
		o := observe(d, Message{Device: in.Device, Terminal: in.Terminal, Received: in.Received})
		return hold(d, Held{Why: heldUnreadable, Reading: o, Problem: in.Problem, Excerpt: in.Excerpt})
	})
}
