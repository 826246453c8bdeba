package alarm

import (
	"slices"
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

func showTiming(l *care.Look, _ struct{}) (Timing, error) {
	s, err := care.ReadAlarmSettings(l)
	return Timing{Doctor: s.DoctorMinutes, Duty: s.DutyMinutes, Repeat: s.RepeatMinutes}, err
}

type settingsInput struct {
	Staff care.ID `json:"staff,omitempty"` // whose number is being changed
	list.Query
}

type settingsPage struct {
	Gaps
	Timing     []screen.Field
	Clinicians screen.Table
	Chosen     *clinician
	County     bool // the viewer may change the duty list and the timing
}

// Fields is the form that changes the chosen clinician's contact.
func (p settingsPage) Fields() []screen.Field {
	c := p.Chosen
	fields := []screen.Field{{Name: "phone", Label: "手机号", Type: "tel", Value: c.Phone, Width: 16, Optional: !canAnswer(c.StaffMember)}}
	if !p.County || !slices.Contains(c.Roles, care.CountyDoctor) {
		return fields
	}
	return append(fields, screen.Field{
		Name:    "onDuty",
		Label:   "列入值班名单",
		Type:    "select",
		Value:   strconv.FormatBool(c.OnDuty),
		Options: []screen.Option{{Value: "false", Label: "否"}, {Value: "true", Label: "是"}},
	})
}

func showSettings(l *care.Look, in settingsInput) (settingsPage, error) {
	s, err := care.ReadAlarmSettings(l)
	if err != nil {
		return settingsPage{}, err
	}
	all, err := clinicians(l, s)
	if err != nil {
		return settingsPage{}, err
	}
	all = slices.DeleteFunc(all, func(c clinician) bool { return !care.ReachHere(l).Has(c.Organisation) })
	county := care.ActsForCounty(l)
	if at := slices.IndexFunc(all, func(c clinician) bool { return c.Staff == in.Staff }); at >= 0 {
		return settingsPage{Chosen: &all[at], County: county}, nil
	}
	gaps, err := ReadGaps(l)
	if err != nil {
		return settingsPage{}, err
	}
	table, err := clinicianTable(l, all, in.Query)
	return settingsPage{Gaps: gaps, Timing: timingFields(s), Clinicians: table, County: county}, err
}

func timingFields(s care.AlarmSettings) []screen.Field {
	minutes := func(name, label string, value int) screen.Field {
		return screen.Field{Name: name, Label: label, Type: "number", Unit: "分钟", Width: 4, Value: strconv.Itoa(value)}
	}
	return []screen.Field{
		minutes("doctor", "无人接手多久后通知村医手机", s.DoctorMinutes),
		minutes("duty", "再过多久通知值班名单", s.DutyMinutes),
		minutes("repeat", "此后每隔多久重复", s.RepeatMinutes),
		{Name: "address", Label: "短信链接地址", Hint: "医生的手机能打开的县平台地址", Value: s.Address, Optional: true},
	}
}

// rank puts the duty list first, then the doctors who cannot be reached.
func (c clinician) rank() int { return slices.Index([]bool{c.OnDuty, c.lacksPhone(), true}, true) }

func (c clinician) mark() *screen.Mark {
	switch {
	case !canAnswer(c.StaffMember):
		return &screen.Mark{Kind: screen.Warn, Text: "不在岗，不通知"}
	case c.OnDuty:
		return &screen.Mark{Kind: screen.Good, Text: "在值班名单中"}
	case c.lacksPhone():
		return &screen.Mark{Kind: screen.Warn, Text: "缺手机号"}
	}
	return nil
}

func clinicianTable(l *care.Look, all []clinician, q list.Query) (screen.Table, error) {
	sorting.SortStableFunc(all, func(a, b clinician) int { return a.rank() - b.rank() })
	row := func(c clinician) (list.Values, error) {
		place, err := care.ReadOrNone(l, care.OrganisationKind, c.Organisation)
		edit := screen.Button{Label: "修改", Href: settingsPath + "?staff=" + string(c.Staff)}
		return list.Row("", []screen.Cell{
			{Text: c.Name}, {Text: place.Name}, {Text: c.maskedPhone()}, {Mark: c.mark()}, {Buttons: []screen.Button{edit}},
		}), err
	}
	return list.List[list.Values]{
		Title: "医生手机和值班名单",
		Path:  settingsPath,
		Columns: list.Headed([]screen.Column{
			{Label: "姓名"}, {Label: "机构"}, {Label: "手机号"}, {Label: "状态"}, {Label: "修改", Hidden: true},
		}),
		Rows: list.Mapped(list.Of(all), row),
	}.Show(l, q)
}

func (c clinician) maskedPhone() string {
	if c.Phone == "" {
		return ""
	}
	return mask.Phone(c.Phone)
}
