package privacy

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// What the system gives away by itself, and what people take with them, it lists by itself. What somebody hands over
// in another way (a list for an insurer, copies for a court) is written down here, so that the ledger of what left is whole.

// KindHanded is the kind of such notes.
const KindHanded protocol.Kind = "handed-over"

// Handed is one: when, to whom, what, of how many people, why, and by which right (GB/T 35273, 9.2).
type Handed struct {
	On     string        `json:"on"` // a day
	To     string        `json:"to"`
	What   string        `json:"what"`
	People int           `json:"people"`
	Why    string        `json:"why"`
	Ground care.Ground   `json:"ground"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	HandedKind = care.Declare[Handed](KindHanded, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Supervisor})
	AllHanded = HandedKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Handing is the input of privacy.hand-over.
type Handing struct {
	On     string      `json:"on" form:"day"`
	To     string      `json:"to"`
	What   string      `json:"what"`
	People int         `json:"people"`
	Why    string      `json:"why"`
	Ground care.Ground `json:"ground"`
}

// Check implements care.Checked.
func (in Handing) Check() error {
	for _, f := range []struct{ field, text string }{{"to", in.To}, {"what", in.What}, {"why", in.Why}} {
		if strings.TrimSpace(f.text) == "" {
			return protocol.Refuse("field-missing", "这一项要填写").OnField(f.field)
		}
		if err := short(f.field, f.text, mostLine); err != nil {
			return err
		}
	}
	if in.People < 1 {
		return protocol.Refuse("people-missing", "请填写涉及几个人").OnField("people")
	}
	if !in.Ground.Known() {
		return protocol.Refuse("ground-missing", "请选择凭什么可以用这些信息").OnField("ground")
	}
	if _, err := time.Parse(time.DateOnly, in.On); err != nil {
		return protocol.Refuse("day-wrong", "日期有误").OnField("on")
	}
	return nil
}

func handOver() care.Action {
	return care.Do(deed("privacy.hand-over", "登记交给别人的信息", 0, care.Supervisor), func(d *care.Deed, in Handing) error {
		if in.On > d.Now().In(care.Zone).Format(time.DateOnly) {
			return protocol.Refuse("day-wrong", "日期有误").OnField("on")
		}
		h := Handed{On: in.On, To: in.To, What: in.What, People: in.People, Why: in.Why, Ground: in.Ground, By: d.Actor.ID, At: d.Now()}
		return care.Put(d, HandedKind, d.NewID(), &h)
	})
}

// handed lists them for the ledger, by the day on which they left.
func handed(r protocol.Reader, from, to time.Time) (out []care.Share, err error) {
	all, err := care.All(r, HandedKind, AllHanded.Since(from))
	for i := range all {
		h := &all[i].Value
		on, err := time.ParseInLocation(time.DateOnly, h.On, care.Zone)
		if err != nil {
			return nil, err
		}
		if !on.Before(from) && on.Before(to) {
			out = append(out, care.Share{At: on, To: h.To, What: h.What, People: h.People, Why: h.Why, Purpose: care.ForOperations, By: h.By})
		}
	}
	return out, err
}
