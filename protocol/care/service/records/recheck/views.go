package recheck

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

const toDoLabel = "医生请您复查"

type personPage struct {
	Person care.ID
	Open   screen.Table
	Fields []screen.Field
	Moving *summary.Entry // the recheck whose day the form changes; nil: it adds one
}

type personInput struct {
	care.AboutPerson
	Move string `json:"move,omitempty"` // see summary.Entry.Handle
}

// Frame leads back to the chart.
func (p personPage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

func personView(l *care.Look, in personInput) (personPage, error) {
	s, err := chart.ShownSummary(l, in.Person, summary.Recheck)
	if err != nil {
		return personPage{}, err
	}
	l.Saw(in.Person, 1)
	page := personPage{Person: in.Person, Open: table(l, in.Person, &s), Fields: chart.RecheckFields()}
	if at := slices.IndexFunc(s.Rechecks, func(e summary.Entry) bool { return e.Handle() == in.Move }); at >= 0 {
		page.Moving = &s.Rechecks[at]
		page.Fields = slices.DeleteFunc(page.Fields, func(f screen.Field) bool { return f.Name == "recheck.what" })
	}
	return page, nil
}

func section(l *care.Look, person care.ID, s *summary.Summary) (screen.Table, []screen.Button, error) {
	return table(l, person, s), []screen.Button{{Label: "安排复查", Icon: "plus", Href: personPath + string(person)}}, nil
}

func table(l *care.Look, person care.ID, s *summary.Summary) screen.Table {
	t := screen.Table{
		Caption: "待复查",
		Columns: []screen.Column{{Label: "复查项目"}, {Label: "复查日期"}, {Label: "医生"}, {Label: "操作", Hidden: true}},
		Empty:   &screen.Empty{Icon: "info", Title: "没有待复查的项目"},
	}
	if s.Withholds(summary.Recheck) {
		t.Empty.Title = "受特别保护的记录"
	}
	for _, e := range s.Rechecks {
		day := screen.Cell{Text: e.Until}
		if e.Until <= s.Today {
			day.Mark = &screen.Mark{Kind: screen.Warn, Text: "已到期||due"}
		}
		move := screen.Button{Label: "改期||recheck", Href: personPath + string(person) + "?move=" + e.Handle()}
		buttons := append(answers(person, &e), move)
		cells := []screen.Cell{{Text: e.Name, Recorded: true}, day, {Text: care.StaffLabel(l, e.By)}, {Buttons: buttons}}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t
}

// answers return to the page that they stand on.
func answers(person care.ID, e *summary.Entry) []screen.Button {
	fields := []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "entry", Value: e.Handle()}}
	return []screen.Button{
		{Label: "已复查", Action: "/do/recheck.end", Fields: append(fields, screen.Hidden{Name: "done", Value: "true"})},
		{Label: "取消复查", Action: "/do/recheck.end", Fields: fields},
	}
}

// questions asks about the rechecks that could have been done by now, and that no record answers.
func questions(l *care.Look, person care.ID, s *summary.Summary, _ string) (out []screen.Prompt, _ error) {
	for _, e := range s.Rechecks {
		if !l.Now().Before(e.AnswerableFrom()) {
			out = append(out, screen.Prompt{
				Question: "定于 %s 的复查做了吗？",
				Subject:  e.Until,
				Source:   "复查项目",
				Quote:    e.Name,
				Answers:  answers(person, &e),
			})
		}
	}
	return out, nil
}

// chartItems and toDos give only the day of a protected recheck, even after an opening: others can see the screen.
func chartItems(r protocol.Reader, person care.ID) (out []chart.Item, _ error) {
	s, err := chart.SummaryOf(r, person, summary.Recheck)
	for _, e := range s.Rechecks {
		item := chart.Item{At: e.Due(), Title: "复查", Path: personPath + string(person)}
		if name := nameOf(&e); name != "" {
			item.Title, item.Terms, item.Recorded = name, []string{item.Title}, true
		}
		out = append(out, item)
	}
	return out, err
}

func nameOf(e *summary.Entry) string {
	if e.Protected {
		return ""
	}
	return care.Nameable(e.Name)
}

func toDos(r protocol.Reader, person care.ID) (out []care.ToDo, _ error) {
	s, err := chart.SummaryOf(r, person, summary.Recheck)
	if _, refused := protocol.AsRefusal(err); refused { // a relative may run errands without reading the chart
		return nil, nil
	}
	for _, e := range s.Rechecks {
		toDo := care.ToDo{Label: toDoLabel, Icon: "calendar-check", Path: minePath, Due: e.Due().Add(endOfDay)}
		if e.Source.Kind != "consult-opinion" { // the village doctor explains an opinion first
			toDo.Subject, toDo.Recorded = nameOf(&e), true
		}
		out = append(out, toDo)
	}
	return out, err
}

func mineView(l *care.Look, _ struct{}) ([]care.ToDo, error) {
	l.Saw(care.Self(l.Actor), 1)
	return toDos(l, care.Self(l.Actor))
}
