package ending

import (
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const (
	maxNote = 200
)

var stateMarks = map[State]screen.Mark{
	Cancelled: {Kind: screen.Info, Text: "已取消"},
	Handed:    {Kind: screen.Warn, Text: "已移交，待处理"},
	Noted:     {Kind: screen.Good, Text: "已处理"},
	Resolved:  {Kind: screen.Good, Text: "已处理"},
	Resumed:   {Kind: screen.Good, Text: "已恢复"},
	Lapsed:    {Kind: screen.Warn, Text: "已取消，未恢复"},
}

func (g *registry) label(s *Step) string {
	if kind := g.byKind[s.About.Kind]; kind != nil {
		return kind.Label
	}
	return string(s.About.Kind) // no service here declares it
}

func (s *Step) causeLabel() string {
	if s.Holder != "" {
		return "监护人或代办人已死亡或注销"
	}
	return s.Cause.Label()
}

// StepList is one page of steps, newest first.
type StepList struct {
	Table screen.Table
}

func (g *registry) steps(l *care.Look, q protocol.Query, path string) list.List[list.Values] {
	row := func(f care.Found[Step]) (list.Values, error) {
		s := &f.Value
		mark := stateMarks[s.State]
		what, why := screen.Cell{Text: g.label(s)}, screen.Cell{Text: s.causeLabel()}
		if s.State == Handed && s.For == l.Actor.Role {
			what.Href = stepPath + string(f.Ref.ID)
		} else if s.Path != "" && l.MayOpen(s.Path) {
			what.Href = s.Path
		}
		if s.Staff != "" {
			why.Note = care.StaffLabel(l, s.Staff)
		}
		return list.Row("", []screen.Cell{what, why, {Mark: &mark}, {Text: screen.Stamp(s.At)}}), nil
	}
	return list.List[list.Values]{
		Title:   "取消和移交的事项",
		Empty:   "没有取消或移交的事项",
		Path:    path,
		History: true,
		Columns: list.Headed([]screen.Column{
			{Label: "事项"}, {Label: "原因"}, {Label: "结果"}, {Label: "时间"},
		}),
		Rows: list.Mapped(care.Each(l, StepKind, q.NewestFirst()), row),
	}
}

func (g *registry) staffView() care.View {
	return care.Show(care.View{
		Name: "ending.departures", Roles: care.Roles(care.Scheduler, care.Supervisor), Purpose: care.ForOperations,
		Place: care.InCounty, Personal: true,
	}, func(l *care.Look, in list.Query) (out StepList, err error) {
		out.Table, err = g.steps(l, StepsByCause.Where(string(care.EndedByDeparture)), "/ending").Show(l, in)
		l.Saw("", len(out.Table.Rows))
		return out, err
	})
}

type personInput struct {
	care.AboutPerson
	list.Query
}

// PersonPage records a move out of the county or back, and lists what endings did to a patient's commitments.
type PersonPage struct {
	StepList
	Notice screen.Notice
	Move   *screen.Button // nil after a death
	back   string
}

// Frame leads back to the resident.
func (p PersonPage) Frame(c *screen.Chrome) { c.Back = p.back }

func (g *registry) personView() care.View {
	v := care.View{Name: "ending.person", Roles: care.Roles(care.Doctor), Purpose: care.ForIdentity, Personal: true}
	return care.Show(v, func(l *care.Look, in personInput) (p PersonPage, err error) {
		if _, err := resident(l, in.Person); err != nil {
			return p, err
		}
		e, err := care.PatientEnding(l, in.Person, nil)
		if err != nil {
			return p, err
		}
		here := care.EndingPath(in.Person)
		fields := []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: here}}
		p.back = "/identity/person/" + string(in.Person) + "/endings"
		p.Notice = screen.Notice{
			Kind: screen.Warn, Title: e.Cause.Label(),
			Text: "未结的预约、检查、问诊和处方在联网后取消，已缴费用按原途径退还。紧急任务和危急值仍须处理。",
		}
		switch e.Cause {
		case care.EndedByMove:
			p.Move = &screen.Button{Label: "登记迁回本县", Action: "/do/ending.move-back", Fields: fields, Icon: "map-pin"}
		case "":
			p.Notice.Kind, p.Notice.Title = screen.Info, "登记迁出后不能再预约和开处方。请先核对姓名"
			p.Move = &screen.Button{
				Label: "登记迁出本县", Action: "/do/ending.move-out", Fields: fields, Icon: "map-pin", Look: screen.Danger,
			}
		}
		p.Table, err = g.steps(l, StepsByPerson.For(in.Person), here).Show(l, in.Query)
		l.Saw(in.Person, 1+len(p.Table.Rows))
		return p, err
	})
}

// ByStep names a step.
type ByStep struct {
	Step care.ID `json:"step"`
}

// read gives a step and its task to the role and station that it was handed to.
func (in ByStep) read(r protocol.Reader, who care.Actor) (s Step, t care.Task, err error) {
	if in.Step.Valid() {
		s, err = care.ReadOrNone(r, StepKind, in.Step)
	}
	if err == nil && s.Task != "" && s.For == who.Role {
		t, err = care.ReadOrNone(r, care.TaskKind, s.Task)
	}
	station := r.Site()
	if err == nil && station == protocol.County {
		station, err = care.StationOf(r, who.ID)
	}
	if err == nil && (t.For != who.Role || t.ForOtherStation(station)) {
		err = protocol.Refuse("no-such-task", "没有移交给您的这项事项").Offer("/")
	}
	return s, t, err
}

func (in ByStep) closedByNote(t *care.Task) bool { return t.Path == stepPath+string(in.Step) }

// StepPage is one task of a successor.
type StepPage struct {
	ID     care.ID
	Notice screen.Notice
	Facts  screen.Summary
	Note   *screen.Field // nil if the task is closed, or closes by itself

	Restore *screen.Button // nil unless the commitment is offered back
}

func (g *registry) stepView() care.View {
	v := care.View{Name: "ending.step", Roles: successors, Purpose: care.ForOperations, Reads: 4, Personal: true}
	return care.Show(v, func(l *care.Look, in ByStep) (StepPage, error) {
		s, t, err := in.read(l, l.Actor)
		if err != nil {
			return StepPage{}, err
		}
		l.Saw(s.Person, 1)
		mark := stateMarks[s.State]
		p := StepPage{ID: in.Step, Notice: screen.Notice{Kind: screen.Warn, Text: t.Words}}
		p.Facts.Rows = []screen.SummaryRow{
			{Key: "事项", Value: g.label(&s), Mark: &mark},
			{Key: "原因", Value: s.causeLabel()},
			{Key: "时间", Value: screen.Stamp(s.At)},
		}
		if s.Staff != "" {
			p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: "离岗人员", Value: care.StaffLabel(l, s.Staff)})
		}
		if g.offered(&s, &t) {
			fields := []screen.Hidden{{Name: "step", Value: string(in.Step)}, {Name: "next", Value: s.Path}}
			p.Restore = &screen.Button{Label: "恢复授权", Icon: "undo-2", Action: "/do/ending.restore", Fields: fields}
		}
		if kind := g.byKind[s.About.Kind]; kind != nil && kind.Describe != nil {
			rows, err := kind.Describe(l, s.About.ID)
			if err != nil {
				return p, err
			}
			p.Facts.Rows = append(p.Facts.Rows, rows...)
		}
		target := t.Path
		if in.closedByNote(&t) {
			target = s.Path
		}
		if target != "" && l.MayOpen(target) {
			p.Notice.Action = &screen.Button{Label: "去处理", Href: target}
		}
		if t.State != "open" {
			p.Notice.Kind, p.Notice.Title = screen.Good, "已处理"
		} else if in.closedByNote(&t) {
			p.Note = &screen.Field{Name: "note", Label: "处理情况", MaxLength: maxNote}
		}
		return p, nil
	})
}

// Acknowledgement is the input of ending.acknowledge.
type Acknowledgement struct {
	ByStep
	Note string `json:"note"`
}

// Check implements care.Checked.
func (in Acknowledgement) Check() error {
	if n := utf8.RuneCountInString(strings.TrimSpace(in.Note)); n == 0 || n > maxNote {
		return protocol.Refuse("bad-note", "请写明情况，不超过 200 字").OnField("note")
	}
	return nil
}

// acknowledge writes only the task, so it works offline without a conflict on the step.
func acknowledge() care.Action {
	return care.Do(care.Action{
		Name: "ending.acknowledge", Title: "记录交接处理情况", Roles: successors, Purpose: care.ForOperations, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Acknowledgement) error {
		s, t, err := in.read(d, d.Actor)
		switch {
		case err != nil:
			return err
		case t.State != "open":
			return protocol.Refuse("already-done", "这项事项已经处理过了").Offer("/")
		case !in.closedByNote(&t):
			return protocol.Refuse("needs-decision", "这项事项要在它自己的页面上办理").Offer(t.Path)
		}
		return care.DecideTask(d, s.Task, strings.TrimSpace(in.Note))
	})
}
