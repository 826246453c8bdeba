package medicationlist

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

func personPath(person care.ID) string { return "/taking/person/" + string(person) }
func sheetPath(person care.ID) string  { return "/taking/sheet/" + string(person) }

// hidden takes names and values in turn.
func hidden(pairs ...string) (out []screen.Hidden) {
	for pair := range slices.Chunk(pairs, 2) {
		out = append(out, screen.Hidden{Name: pair[0], Value: pair[1]})
	}
	return out
}

func (u use) fields(person care.ID) []screen.Hidden {
	return hidden("person", string(person), "entry", u.entry.Handle(), "order", token(u.Statement), "next", personPath(person))
}

func (u use) buttons(person care.ID) (out []screen.Button) {
	add := func(label, decision string) {
		fields := append(u.fields(person), hidden("decision", decision)...)
		out = append(out, screen.Button{Label: label, Action: "/do/taking.decide", Fields: fields})
	}
	switch {
	case u.entry.Disputed:
		add("以此为准", decideKeep)
		if u.againstStop() {
			out[0].Reason = reasonField(token(u.Statement))
		}
	case u.Reported() && u.Order.Dose != "" && u.Order.Often != "":
		add(handover.AdoptLabel(u.Statement), decideKeep)
	case u.BareMention():
		add(notTaken, decideDismiss)
	case u.entry.ReportedStop != nil && !u.Reported():
		add("仍在用", decideKeep)
	case u.questioned():
		add("仍按原用法", decideKeep)
	case u.undoable() && u.notedByName():
		add("撤销登记", decideUndo)
	case u.undoable() && u.Holds():
		add("撤销调整", decideUndo)
	case u.undoable():
		add("撤销停用", decideUndo)
	}
	if u.Holds() {
		path := "/taking/change/" + string(person) + "/" + token(u.Statement)
		label := "调整或停用"
		if u.BareMention() {
			label = "采纳或停用"
		}
		out = append(out, screen.Button{Label: label, Href: path})
	}
	return out
}

// reasonField asks why a medicine is continued. row tells it from the page's other such fields.
func reasonField(row string) *screen.Field {
	return &screen.Field{Name: "why", Apart: "-" + row, Label: "继续使用的理由", MaxLength: maxReason}
}

// section is the chart.SummarySection of the medicines in use.
func (k checker) section(l *care.Look, person care.ID, s *summary.Summary) (screen.Table, []screen.Button, error) {
	table, err := k.table(l, person, s)
	buttons := []screen.Button{{Label: "外院用药和既往用药", Icon: "pill", Href: personPath(person)}}
	if printable(l, person, s) {
		buttons = append(buttons, screen.Button{Label: "打印用药清单", Icon: "printer", Href: sheetPath(person)})
	}
	return table, buttons, err
}

// printable reports whether the medicine sheet would list anything, and whether the viewer reads the whole chart.
func printable(l *care.Look, person care.ID, s *summary.Summary) bool {
	return len(usesIn(s))+len(decisionsIn(s)) > 0 && care.NeedChart(l, person) == nil
}

// questions is the chart.SummaryQuestions of the open alerts.
func (k checker) questions(l *care.Look, person care.ID, s *summary.Summary, next string) (out []screen.Prompt, _ error) {
	alerts, err := k.openAlerts(l, l.Roster(), person, s)
	if err != nil {
		return nil, err
	}
	withheld := false
	for _, a := range alerts {
		prompt, shown, err := a.prompt(l, person, s, next)
		if err != nil {
			return nil, err
		}
		if withheld = withheld || !shown; shown {
			out = append(out, prompt)
		}
	}
	if withheld {
		open := screen.Button{Label: "打开资料核对", Href: "/privacy/special/" + string(person)}
		if visitor, refused := protocol.AsRefusal(care.NeedChart(l, person)); refused {
			open.Href = visitor.Next
		}
		out = append(out, screen.Prompt{Question: "有严重用药警示", Source: "警示涉及未显示的资料", Answers: []screen.Button{open}})
	}
	return out, nil
}

// prompt reports false if the viewer may not see one of the alert's medicines or facts.
func (a alert) prompt(l *care.Look, person care.ID, s *summary.Summary, next string) (screen.Prompt, bool, error) {
	p := screen.Prompt{Question: "在用药品有严重警示：%s", Source: a.Words, Args: a.Args}
	for _, source := range a.sources() {
		if may, err := care.MayShowFact(l, person, source); !may {
			return p, false, err
		}
	}
	var titles, quotes []string
	for i, o := range a.orders {
		e, shown := s.Find(summary.Medicine, o.Key)
		if !shown {
			return p, false, nil
		}
		stop := screen.Button{Label: "停用||order", Action: "/do/taking.decide", Fields: hidden(
			"person", string(person), "entry", e.Handle(), "decision", decideStop, "why", a.stopReason(), "next", next)}
		if note := noteOfPage(next); note != "" {
			stop.Fields = append(stop.Fields, hidden("note", note)...)
		}
		if titles = append(titles, o.Title()); len(a.orders) > 1 {
			stop.Label, titles[i] = fmt.Sprintf("停用第 %d 种", i+1), "("+itoa(i+1)+") "+o.Title()
		}
		p.Answers = append(p.Answers, stop)
		if quote := (use{Statement: &e.Statement, entry: &e}).quote(); quote != "" && !slices.Contains(quotes, quote) {
			quotes = append(quotes, quote)
		}
	}
	p.Quote = strings.Join(quotes, "；") // a medicine that a hospital only names may not be in use
	p.Subject = strings.Join(titles, " + ")
	fields := hidden("person", string(person), "alert", a.key, "next", next)
	accept := screen.Button{Label: "继续使用", Action: "/do/taking.continue", Fields: fields, Reason: reasonField(a.key)}
	p.Answers = append(p.Answers, accept)
	return p, true, nil
}

type changeInput struct {
	care.AboutPerson
	Order string `json:"order"`
}

// changePage has the forms that adjust and stop one medicine.
type changePage struct {
	Person care.ID
	Title  string
	Quote  string // the hospital's sentence about the medicine
	Hidden []screen.Hidden
	Fields []screen.Field
	Why    screen.Field
}

// Frame leads back to the list.
func (p changePage) Frame(c *screen.Chrome) { c.Back = personPath(p.Person) }

func changeForm(l *care.Look, in changeInput) (changePage, error) {
	s, err := chart.ShownSummary(l, in.Person, summary.Medicine)
	if err != nil {
		return changePage{}, err
	}
	uses := usesIn(&s)
	at := slices.IndexFunc(uses, func(u use) bool { return token(u.Statement) == in.Order })
	if at < 0 {
		return changePage{}, summaryChanged(in.Person)
	}
	l.Saw(in.Person, 1)
	u := uses[at]
	dose, often, days := dosageFields()
	dose.Type, dose.MaxLength = "", 30 // it also takes 半片 and 0.25-0.75g
	dose.Value, dose.Unit, often.Value = chart.DosageOf(u.Order).DoseRange(), u.unit(), chart.DosageOf(u.Order).FrequencyChoice()
	if last, _ := time.Parse(time.DateOnly, u.Until); !last.IsZero() && (!u.Order.LongTerm || u.OpenEnded && !u.RanOut(u.today)) {
		days.Value = itoa(int(last.Sub(care.Today(l)).Hours()/24) + 1)
	}
	despite := screen.Field{Name: "despite", Label: "坚持使用的理由", Hint: "出现严重警示时才填", MaxLength: maxReason, Optional: true}
	if u.againstStop() {
		despite.Hint, despite.Optional = "", false
	}
	if often.Value == "" {
		often = unselected(often)
	}
	fields := []screen.Field{dose, often, days}
	if handover.LacksDirections(u.Statement) {
		fields = u.directionFields(dose, often, days)
	}
	return changePage{
		Person: in.Person,
		Title:  u.Title(),
		Quote:  u.quote(),
		Hidden: u.fields(in.Person),
		Fields: append(fields, despite),
		Why:    PersonPage{}.Why(),
	}, nil
}

// unselected keeps a browser from choosing the first option.
func unselected(f screen.Field) screen.Field {
	f.Type, f.Options = "select", slices.Insert(f.Options, 0, screen.Option{Label: "请选择"})
	return f
}

// directionFields also ask for the unit and the duration, which the hospital's text did not give.
func (u use) directionFields(dose, often, days screen.Field) []screen.Field {
	dose.Unit, days.Hint = u.Order.Unit, ""
	fields := []screen.Field{dose}
	if dose.Unit == "" {
		fields = append(fields, unselected(screen.Field{Name: "unit", Label: "剂量单位", Width: 8, Options: unitOptions()}))
	}
	durations := []screen.Option{{Value: "true", Label: "长期用药"}, {Value: "false", Label: "按天数"}}
	return append(fields, often, unselected(screen.Field{Name: "longTerm", Label: "疗程", Width: 12, Options: durations}), days)
}

func unitOptions() (out []screen.Option) {
	for _, u := range handover.DoseUnits {
		out = append(out, screen.Option{Value: u, Label: u})
	}
	return out
}
