package appointment

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindTemplate is the kind of weekly schedules.
const KindTemplate protocol.Kind = "schedule-template"

// Template is an undated weekly schedule, which holds wherever no pattern does. Schedulers can end a stored one, and
// enter new schedules as patterns. ID: doctor, weekday and half day ("d01.1.am").
type Template struct {
	Doctor     care.ID       `json:"doctor"`
	Department care.ID       `json:"department"`
	Org        care.ID       `json:"org"`
	Weekday    int           `json:"weekday"` // 1 Monday to 7 Sunday
	From       string        `json:"from"`    // "08:00"
	To         string        `json:"to"`
	Minutes    int           `json:"minutes"`       // a slot
	Places     int           `json:"places"`        // people a slot
	Fee        *care.Fen     `json:"fee,omitempty"` // counts only where the list of charges has none
	Ended      bool          `json:"ended,omitzero"`
	Rest       protocol.Rest `json:",unknown"`
}

var (
	TemplateKind = care.Declare[Template](KindTemplate, protocol.ClassPublic, protocol.RetainOperational, care.Kind{
		Edits:   care.MergeRules{Together: [][]string{{"from", "to", "minutes", "places"}, {"org", "department"}}},
		Decider: care.Scheduler,
	})
	AllTemplates = TemplateKind.Index(protocol.Index{Name: "all"})
)

// maxSlots is how many slots a session may have: they are written in one Change.
const maxSlots = protocol.MaxWrites - 4

// The length of a slot.
const minMinutes, maxMinutes = 3, 120

// TemplateRef names the weekly schedule of a doctor's half day.
func TemplateRef(doctor care.ID, weekday int, from string) protocol.Ref {
	return TemplateKind.Ref(care.ID(fmt.Sprintf("%s.%d.%s", doctor, weekday, half(from))))
}

// half is the half day of a time of day.
func half(clock string) string {
	if clock < "12:00" {
		return "am"
	}
	return "pm"
}

// Hours is the shape of a session: what templates and single sessions share.
type Hours struct {
	From, To        string
	Minutes, Places int
}

// Check implements care.Checked.
func (h Hours) Check() error { return h.check(0) }

// check takes a limit as count does.
func (h Hours) check(limit int) error {
	from, err1 := time.Parse("15:04", h.From)
	to, err2 := time.Parse("15:04", h.To)
	switch {
	case err1 != nil || len(h.From) != 5:
		return protocol.Refuse("from-wrong", "开始时间请按 08:00 的样子填写").OnField("from")
	case err2 != nil || len(h.To) != 5 || !to.After(from):
		return protocol.Refuse("to-wrong", "结束时间要晚于开始时间，请按 11:30 的样子填写").OnField("to")
	case half(h.From) == "am" && h.To > "13:00":
		return protocol.Refuse("two-halves", "上午和下午请分开排班").OnField("to")
	case h.Minutes < minMinutes || h.Minutes > maxMinutes:
		return protocol.Refuse("minutes-wrong", "每个号的时长应为 3 到 120 分钟").OnField("minutes")
	case h.Places < 1 || h.Places > 10:
		return protocol.Refuse("places-wrong", "每个时段的人数应为 1 到 10 人").OnField("places")
	case h.count(limit) < 1 || h.count(limit) > maxSlots:
		return protocol.Refuse("too-many-slots", "一次出诊的号源应为 1 到 %d 个，请调整时长或人数", maxSlots).OnField("minutes")
	}
	return nil
}

// Count is how many slots the hours make.
func (h Hours) Count() int {
	from, _ := time.Parse("15:04", h.From)
	to, _ := time.Parse("15:04", h.To)
	if h.Minutes <= 0 {
		return 0
	}
	return int(to.Sub(from)/(time.Duration(h.Minutes)*time.Minute)) * h.Places
}

// count is Count with a limit on the slots; zero: none.
func (h Hours) count(limit int) int {
	if limit == 0 {
		return h.Count()
	}
	return min(h.Count(), limit)
}

// spread sets Minutes to the longest period at which so many slots fit. Zero slots leave it as it is.
func (h Hours) spread(slots int) Hours {
	if slots <= 0 {
		return h
	}
	places := max(h.Places, 1)
	periods := (slots + places - 1) / places
	length := Hours{h.From, h.To, 1, 1}.Count()
	h.Minutes = min(length/periods, maxMinutes)
	return h
}

// ByID is the input of what concerns one record of the schedule.
type ByID struct {
	ID care.ID `json:"id"`
}

var endTemplate = care.Do(care.Action{
	Name: "appointment.end-template", Title: "结束每周排班", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ByID) error { return setTemplateEnded(d, in.ID, true) })

func setTemplateEnded(d *care.Deed, id care.ID, ended bool) error {
	t, _, err := find(d, TemplateKind, id, "no-template", "没有找到这个排班", "/appointment/schedules")
	if err != nil {
		return err
	}
	t.Ended = ended
	return care.Put(d, TemplateKind, id, &t)
}

var everyTemplate = AllTemplates

// templates lists the weekly schedules that are in force.
func templates(r protocol.Reader) ([]care.Found[Template], error) {
	all, err := care.All(r, TemplateKind, everyTemplate)
	var out []care.Found[Template]
	for _, t := range all {
		if !t.Value.Ended {
			out = append(out, t)
		}
	}
	return out, err
}
