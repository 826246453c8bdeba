package appointment

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// patternPage is the form of a pattern above the undated weekly schedules, or the preview of what was entered.
type patternPage struct {
	Form    FormPart
	Table   screen.Table
	Diff    *patternDiff
	Doctor  names
	Edit    string // the form again, as it was sent
	Span    string // of the roster that saving returns to
	refusal *protocol.Refusal
}

// Refused gives the page with the reason why there is no preview, in the reader's language, as its only error.
func (p patternPage) Refused(page screen.Page) screen.Page {
	if page.Errors = nil; p.refusal != nil {
		page.Errors = []screen.FieldError{{Field: p.refusal.Field, Text: page.T(p.refusal.Words, p.refusal.Args...)}}
	}
	return page
}

type patternQuery struct {
	patternInput
	list.Query
	Date    string `json:"date"` // a day of the month to offer, if that is after the present one
	Span    string `json:"span"` // "week": the week of Date is offered instead, unless it is over
	Preview bool   `json:"preview"`
}

var templatePage = care.Show(care.View{
	Name: "appointment.templates", Roles: schedulers, Purpose: care.ForOperations,
}, func(l *care.Look, in patternQuery) (out patternPage, err error) {
	out.Span = either(in.Span == "week", "week", "month")
	if in.First == "" && !in.Preview {
		if err := in.prefill(l); err != nil {
			return out, err
		}
	}
	if out.Form, err = in.form(l); err != nil {
		return out, err
	}
	if in.Preview {
		err = out.preview(l, in.patternInput)
		if out.refusal, _ = protocol.AsRefusal(err); out.refusal == nil {
			return out, err
		}
	}
	out.Table, err = weeklyTable(l, in.Doctor, in.Query)
	return out, err
})

// prefill offers a period with the doctor's latest week, so that a half day is cancelled only by unticking it.
func (in *patternQuery) prefill(r protocol.Reader) error {
	at, err := DayInput{Date: in.Date}.day(r)
	if err != nil {
		return err
	}
	first := later(monthStart(at), monthStart(r.Now()).AddDate(0, 1, 0))
	last := first.AddDate(0, 1, -1)
	if sunday := at.AddDate(0, 0, 7-weekday(at)); in.Span == "week" && day(sunday) >= day(r.Now()) {
		first, last = later(sunday.AddDate(0, 0, -6), r.Now()), sunday
		if day(first) == day(last) { // on a Sunday, the week to plan is the coming one
			last = sunday.AddDate(0, 0, 7)
		}
	}
	in.First, in.Last, in.Minutes, in.Places = day(first), day(last), "10", "1"
	in.AM, in.PM = shifts{From: "08:00", To: "11:30"}, shifts{From: "14:00", To: "17:00"}
	doctor, err := care.ReadOrNone(r, care.StaffKind, in.Doctor)
	if err != nil {
		return err
	}
	plan, err := readRoster(r)
	for i, s := range []*shifts{&in.AM, &in.PM} {
		for weekday := 1; weekday <= len(weekWords); weekday++ {
			t, works := plan.shift(in.Doctor, "", weekday, halfDays[i])
			if works && cmp.Or(in.Department, t.Department) == t.Department {
				*s = shifts{Weekdays: append(s.Weekdays, strconv.Itoa(weekday)), From: t.From, To: t.To}
				in.Department, in.Places = t.Department, strconv.Itoa(t.Places)
				if t.slots > 0 {
					s.Slots = strconv.Itoa(t.slots)
				} else {
					in.Minutes = strconv.Itoa(t.Minutes)
				}
			}
		}
	}
	in.Department = cmp.Or(in.Department, doctor.Department)
	return err
}

func (in *patternInput) form(r protocol.Reader) (FormPart, error) {
	fields, err := doctorFields(r, in.Doctor, in.Department)
	for i := range fields { // nobody is preselected by accident
		fields[i].Options = slices.Insert(fields[i].Options, 0, screen.Option{Label: "请选择"})
	}
	out := FormPart{Fields: append(fields, []screen.Field{
		{Name: "first", Label: "开始日期", Type: "date", Value: in.First, Width: 12},
		{Name: "last", Label: "结束日期", Type: "date", Value: in.Last, Width: 12, Optional: true},
		{Name: "am.from", Label: "上午开始", Value: in.AM.From, Width: 6},
		{Name: "am.to", Label: "上午结束", Value: in.AM.To, Width: 6},
		{Name: "pm.from", Label: "下午开始", Value: in.PM.From, Width: 6},
		{Name: "pm.to", Label: "下午结束", Value: in.PM.To, Width: 6},
		{Name: "minutes", Label: "每号时长（分钟）", Type: "number", Value: in.Minutes, Width: 4},
		{Name: "places", Label: "每时段人数", Type: "number", Value: in.Places, Width: 4},
		{Name: "am.slots", Label: "上午号源数", Type: "number", Value: in.AM.Slots, Width: 4, Optional: true},
		{Name: "pm.slots", Label: "下午号源数", Type: "number", Value: in.PM.Slots, Width: 4, Optional: true},
	}...)}
	for i, s := range []shifts{in.AM, in.PM} {
		days := screen.Choices{Name: halfDays[i] + ".weekdays", Legend: either(i == 0, "上午", "下午"), Many: true}
		for n, label := range weekWords {
			value := strconv.Itoa(n + 1)
			days.Options = append(days.Options,
				screen.Option{Value: value, Label: label, Checked: slices.Contains(s.Weekdays, value)})
		}
		out.Choices = append(out.Choices, days)
	}
	out.Choices = append(out.Choices, screen.Choices{Name: "adds", Legend: "未勾选的半天", Options: []screen.Option{
		{Value: "false", Label: "不出诊", Checked: !in.Adds},
		{Value: "true", Label: "保持原排班", Checked: in.Adds},
	}})
	return out, err
}

func (page *patternPage) preview(r protocol.Reader, in patternInput) error {
	p, err := in.parse(r)
	if err != nil {
		return err
	}
	diff, err := diffPattern(r, in.Doctor, &p)
	if err != nil {
		return err
	}
	values := url.Values{"am.weekdays": in.AM.Weekdays, "pm.weekdays": in.PM.Weekdays}
	values.Set("adds", strconv.FormatBool(in.Adds))
	for _, f := range page.Form.Fields {
		values.Set(f.Name, f.Value)
	}
	page.Diff, page.Edit = &diff, "/appointment/templates?span="+page.Span+"&"+values.Encode()
	page.Form = FormPart{Next: rosterPath + "?span=" + page.Span + "&date=" + p.First}
	values.Set("affected", strconv.Itoa(diff.Cancels+diff.Bookings))
	for _, name := range sorting.Sorted(maps.Keys(values)) {
		for _, value := range values[name] {
			page.Form.Hidden = append(page.Form.Hidden, screen.Hidden{Name: name, Value: value})
		}
	}
	page.Table = screen.Table{
		Columns: []screen.Column{
			{Label: "日期"}, {Label: "时间"}, {Label: "变动"}, {Label: "受影响的预约"}, {Label: "放号日期"}, {Label: "号源数"},
		},
		Empty: &screen.Empty{Icon: "calendar-days", Title: "这段时间的出诊没有变动"},
	}
	for _, c := range diff.changes {
		cells := []screen.Cell{
			{Text: c.Date, Note: weekWords[weekday(c.From)-1]}, {Text: clock(c.From) + "–" + clock(c.To)},
			{Mark: &c.effect, Note: c.absence}, {}, {}, {},
		}
		switch c.effect {
		case cancels:
			cells[3] = figure(c.bookings)
		case opens, alters:
			cells[5] = figure(Hours{clock(c.From), clock(c.To), c.Minutes, c.places}.count(c.slots))
			cells[4].Text = day(later(c.bookableFrom(), r.Now()))
			if cells[4].Note, err = c.obstacle(r); err != nil {
				return err
			}
		}
		page.Table.Rows = append(page.Table.Rows, screen.Row{Cells: cells})
	}
	page.Doctor, err = lookUp(r, p.Org, p.Department, in.Doctor)
	return err
}

func monthStart(t time.Time) time.Time {
	return care.StartOfDay(t).AddDate(0, 0, 1-t.In(care.Zone).Day())
}
