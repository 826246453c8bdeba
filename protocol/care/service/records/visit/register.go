package visit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
)

const maxRegisterDays = 31

// Register is a station's outpatient register (门诊日志) of a day or of several.
type Register struct {
	Day, Until string // the first and the last day
	Number     string // the 病历号 that was asked for
	Entries    []Entry
	Fen        care.Fen
	Table      screen.Table
	Searched   bool // Table has only some of Entries, and its own totals
}

// Fields choose the days, or one visit.
func (r Register) Fields() []screen.Field {
	return []screen.Field{
		{Name: "day", Label: "开始日期", Type: "date", Value: r.Day, Width: 12},
		{Name: "until", Label: "结束日期", Type: "date", Value: r.Until, Width: 12, Optional: true},
		{Name: "number", Label: "病历号", Value: r.Number, Width: 20, Optional: true},
	}
}

// Kind is 初诊 or 复诊. A note that was not marked as a first visit counts as a later one.
func (e *Entry) Kind() string {
	if e.First {
		return "初诊"
	}
	return "复诊"
}

type registerInput struct {
	list.Query
	Day   string `json:"day,omitempty" form:"day"`   // empty: today
	Until string `json:"until,omitempty" form:"day"` // empty: the same day
	// Number is a 病历号 from a printed note or prescription. It lists that visit alone, whatever the days.
	Number string `json:"number,omitempty"`
}

// numbered lists the visits of a 病历号. A paper can have the note's ID in its place.
func (ports Ports) numbered(l *care.Look, r *Register) (out []Entry, _ error) {
	notes, err := care.VisitsNumbered(l, r.Number)
	if err != nil {
		return nil, err
	}
	for _, id := range append(notes, care.ID(r.Number)) {
		found, err := ports.entryOf(l, r, id)
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	return out, nil
}

// entryOf lists one visit, and sets the register's days to that visit's.
func (ports Ports) entryOf(l *care.Look, r *Register, id care.ID) ([]Entry, error) {
	if !id.Valid() {
		return nil, nil
	}
	note, err := care.ReadOrNone(care.Unmasked(l), chart.VisitNoteKind, id) // for its time only
	if _, refused := protocol.AsRefusal(err); refused {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the note: %w", err)
	}
	if note.Site != l.Site() {
		return nil, nil
	}
	r.Day = note.At.In(care.Zone).Format(time.DateOnly)
	r.Until = r.Day
	second := note.At.Truncate(time.Second)
	found, err := ports.entries(l, second, second.Add(time.Second))
	return slices.DeleteFunc(found, func(e Entry) bool { return e.Note != id }), err
}

func (ports Ports) ofDays(l *care.Look, r *Register) ([]Entry, error) {
	from, badDay := time.ParseInLocation(time.DateOnly, r.Day, care.Zone)
	last, badUntil := time.ParseInLocation(time.DateOnly, r.Until, care.Zone)
	if badDay != nil || badUntil != nil || last.Before(from) || !last.Before(from.AddDate(0, 0, maxRegisterDays)) {
		return nil, protocol.Refuse("period", "结束日期不能早于开始日期，一次最多查 31 天").OnField("until")
	}
	return ports.entries(l, from, last.AddDate(0, 0, 1))
}

func (ports Ports) register(l *care.Look, in registerInput) (Register, error) {
	r := Register{Day: cmp.Or(in.Day, l.Now().In(care.Zone).Format(time.DateOnly))}
	r.Until, r.Number = cmp.Or(in.Until, r.Day), strings.ToLower(normal.Text(in.Number))
	read := ports.ofDays
	if r.Number != "" {
		read = ports.numbered
	}
	entries, err := read(l, &r)
	if err != nil {
		return r, err
	}
	r.Entries, r.Searched = entries, in.Search != ""
	for i := range r.Entries {
		e := &r.Entries[i]
		r.Fen += e.Fen
		if e.Withheld == "" {
			if e.Treatments, _, err = bedside.Text(l, e.Note); err != nil {
				return r, err
			}
		}
		if !e.Child {
			continue
		}
		parent, err := care.GuardianAt(l, e.Person, e.At)
		if err != nil {
			return r, err
		}
		e.Parent = parent.Name
	}
	visits := list.List[Entry]{
		Title: "门诊日志", Path: "/visit/register", File: "门诊日志-" + r.Day + "-" + r.Until,
		Filters: r.Fields(), Columns: registerColumns, Rows: list.Of(r.Entries),
	}
	if r.Number != "" {
		visits.Empty = "本站没有这个病历号的就诊记录"
	}
	r.Table, err = visits.Show(l, in.Query)
	return r, err
}

func registerView(name protocol.ActionName) care.View {
	return care.View{
		Name: name, Roles: care.Roles(care.Doctor), Place: care.AtStation, Purpose: care.ForCare, Personal: true, Shared: true,
	}
}

func (ports Ports) registerFile(l *care.Look, in registerInput) (care.File, error) {
	in.Query = list.Query{Export: true}
	_, err := ports.register(l, in)
	return care.File{}, err
}

var registerColumns = []list.Column[Entry]{
	{Label: "序号"},
	{Label: "就诊时间", Value: func(e *Entry) any { return e.At }},
	{Label: "姓名", Value: func(e *Entry) any { return e.Name }, Link: func(e *Entry) string { return "/record/note/" + string(e.Note) }},
	{Label: "性别", Value: func(e *Entry) any { return list.Word(e.Sex) }},
	{Label: "年龄", Value: func(e *Entry) any {
		if years, err := strconv.Atoi(e.Age); err == nil {
			return years
		}
		return nil
	}},
	{Label: "住址", Value: func(e *Entry) any { return e.Address }},
	{Label: "初复诊", Value: func(e *Entry) any { return list.Word(e.Kind()) }},
	{Label: "主诉", Value: func(e *Entry) any { return e.Complaint }},
	{Label: "诊断", Value: func(e *Entry) any { return cmp.Or(e.Withheld, e.Diagnosis) }},
	{Label: "诊断代码", Under: "诊断", Value: func(e *Entry) any { return e.Code }},
	{Label: "用药", Value: func(e *Entry) any { return e.Medicines }},
	{Label: "金额（元）", Total: true, Value: func(e *Entry) any {
		if !e.Charged {
			return nil
		}
		return e.Fen
	}},
	{Label: "医生", Value: func(e *Entry) any { return e.Doctor }},
	{Label: "职业", Value: func(e *Entry) any {
		cell := screen.Cell{Text: e.Occupation}
		if e.Occupation == "" {
			cell.Buttons = []screen.Button{{Label: "补填", Look: screen.Quiet, Href: "/identity/person/" + string(e.Person) + "/edit"}}
		}
		return cell
	}},
	{Label: "发病日期", Under: "主诉", Value: func(e *Entry) any { return e.Onset }},
	{Label: "患儿家长姓名", Under: "住址", Value: func(e *Entry) any { return e.Parent }},
	{Label: "家长", Under: "住址", PageOnly: true, Value: func(e *Entry) any {
		if e.Child && e.Parent == "" {
			return list.Word("未登记")
		}
		return nil
	}},
	{Label: "治疗和检查（已做/开立）", Under: "用药", Value: func(e *Entry) any { return e.Treatments }},
}
