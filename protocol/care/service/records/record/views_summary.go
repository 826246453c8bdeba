package record

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// summaryPage is the patient summary, with the forms that edit allergies and conditions.
type summaryPage struct {
	Person     care.ID
	Hidden     []screen.Hidden
	Prompts    []screen.Prompt
	Withheld   bool
	Held       screen.Table
	Allergies  screen.Table
	NoAllergy  []screen.Button
	Conditions screen.Table
	Notes      disagreeingNotes
	Sections   []summarySection
	Ended      screen.Table
}

type summarySection struct {
	Table   screen.Table
	Buttons []screen.Button
}

// Frame leads back to the chart.
func (p summaryPage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

func (summaryPage) AllergyFields() []screen.Field {
	return []screen.Field{
		{Name: "allergen", Label: "过敏原", Hint: "药名、类别或食物；几种用顿号隔开", MaxLength: maxFactWords},
		{Name: "reaction", Label: "过敏反应", MaxLength: maxFactWords, Optional: true},
	}
}

func (summaryPage) Severity() screen.Choices {
	severe := screen.Option{Value: "true", Label: "有严重过敏史（休克、喉头水肿、重症药疹）"}
	return screen.Choices{Name: "severe", Legend: "严重程度", Many: true, Options: []screen.Option{severe}}
}

func (summaryPage) ConditionField() screen.Field {
	return screen.Field{Name: "condition", Label: "疾病名称", Hint: "几种用分号隔开；未确诊的在后面加问号", MaxLength: maxFactWords}
}

const notShown = "另有内容未显示，用药审核仍会核对"

func factTable(caption, first, empty string) screen.Table {
	return screen.Table{
		Caption: caption,
		Columns: []screen.Column{{Label: first}, {Label: "状态"}, {Label: "记录日期"}, {Label: "操作", Hidden: true}},
		Empty:   &screen.Empty{Icon: "info", Title: empty},
	}
}

func summaryView(l *care.Look, in care.AboutPerson) (summaryPage, error) {
	path := summaryPath(in.Person)
	p := summaryPage{
		Person:     in.Person,
		Hidden:     []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: path}},
		Allergies:  factTable("过敏史", "过敏原", "过敏史未记录，请询问"),
		Conditions: factTable("疾病和既往史", "疾病名称", "未记录疾病"),
		Ended:      factTable("已排除或已结束的过敏和疾病", "名称", ""),
	}
	s, err := chart.ShownSummary(l, in.Person)
	if err != nil {
		return p, err
	}
	l.Saw(in.Person, 1)
	if p.Prompts, err = chart.SummaryPrompts(l, in.Person, path); err != nil {
		return p, err
	}
	p.Withheld = len(s.Withheld) > 0
	if s.Withholds(summary.Condition) {
		p.Conditions.Empty.Title = notShown
	}
	p.askForAllergies(&s)
	if err := p.addHeld(l); err != nil {
		return p, err
	}
	lists := map[*screen.Table][]summary.Entry{
		&p.Allergies:  s.Allergies,
		&p.Conditions: listedConditions(&s),
		&p.Ended:      s.Ended,
	}
	for table, entries := range lists {
		if table.Rows, err = factRows(l, in.Person, entries); err != nil {
			return p, err
		}
	}
	if p.Notes, err = disagreeingNotesOf(l, in.Person, &s); err != nil {
		return p, err
	}
	for _, section := range care.Contributions[chart.SummarySection](l.Roster()) {
		table, buttons, err := section(l, in.Person, &s)
		if err != nil {
			return p, err
		}
		if table.Caption != "" {
			p.Sections = append(p.Sections, summarySection{table, buttons})
		}
	}
	return p, nil
}

// askForAllergies tells "not asked" from "none".
func (p *summaryPage) askForAllergies(s *summary.Summary) {
	switch {
	case len(s.Allergies) > 0 || s.Withholds(summary.Allergy):
		p.Allergies.Empty.Title = notShown
	case len(s.AllergyAnswers) > 0 && s.AllergyAnswers[0].Status == summary.None:
		p.Allergies.Empty.Title = "无已知过敏"
	default:
		fields := append(slices.Clone(p.Hidden), screen.Hidden{Name: "allergen", Value: noKnownAllergy})
		p.NoAllergy = []screen.Button{{Label: "已询问，无已知过敏", Action: "/do/record.state-allergy", Fields: fields}}
	}
}

// listedConditions is the problem list, then the rest of the past history.
func listedConditions(s *summary.Summary) []summary.Entry {
	listed := slices.Concat(s.Problems())
	for _, e := range s.Conditions {
		if e.History && !slices.ContainsFunc(listed, func(l summary.Entry) bool { return l.Key == e.Key }) {
			listed = append(listed, e)
		}
	}
	return listed
}

var statusLabels = map[summary.Status]string{
	summary.Active:    "已确认",
	summary.Suspected: "待核实",
	summary.Resolved:  "已治愈或缓解",
	summary.Refuted:   "已排除",
	summary.InError:   "录入有误",
}

func factRows(r *care.Look, person care.ID, entries []summary.Entry) (rows []screen.Row, err error) {
	for i := range entries {
		e := &entries[i]
		if decisions[e.Fact] == nil {
			continue
		}
		name := screen.Cell{Text: e.Name, Recorded: true, Note: e.ICD(), NoteRecorded: true}
		if e.Imported() && e.Unread {
			name.Note, name.NoteRecorded = "有未能识别的内容，开药时需人工核对", false
		}
		if e.Fact == summary.Allergy {
			name = screen.Cell{Text: prose.AllergyWords(e), Recorded: true}
			if e.Holds() && prose.Allergens(e.Name).Unread {
				name.Note = "有未能识别的内容，开药时需人工核对"
			}
		}
		status := screen.Cell{Text: cmp.Or(chart.ReporterLabel(e.Reporter), statusLabels[e.Status])}
		if e.History && !e.Reported() {
			status.Text = "既往史"
		}
		recorded := screen.Cell{Text: e.At.In(care.Zone).Format(time.DateOnly)}
		if e.Source.Kind == chart.KindVisitNote {
			recorded.Href = sourcePath(person, e.Source)
		}
		if e.By != "" && !e.Reported() {
			if recorded.Note, err = doctorName(r, e.By); err != nil {
				return nil, err
			}
		}
		needsReason := false
		if e.Fact == summary.Allergy && e.Holds() {
			if needsReason, err = endsUrgentTask(r, r.Roster(), person); err != nil {
				return nil, err
			}
		}
		actions := screen.Cell{Buttons: factButtons(person, e, needsReason)}
		rows = append(rows, screen.Row{Cells: []screen.Cell{name, status, recorded, actions}})
	}
	return rows, nil
}

func factButtons(person care.ID, e *summary.Entry, needsReason bool) (out []screen.Button) {
	add := func(label string, status summary.Status) {
		b := decisionButton(label, person, e, status, summaryPath(person))
		if needsReason && status != summary.Active {
			b.Reason = &screen.Field{
				Name:      "why",
				Apart:     "-" + e.Handle() + string(status),
				Label:     "去掉过敏的理由",
				MaxLength: maxFactWords,
			}
		}
		out = append(out, b)
	}
	if !e.Holds() {
		add("恢复", summary.Active)
		return out
	}
	if e.Reported() || e.Status == summary.Suspected {
		add("确认", summary.Active)
	}
	if e.Fact == summary.Allergy {
		add("排除过敏", summary.Refuted)
	} else {
		add("已治愈或缓解", summary.Resolved)
	}
	add("录入有误", summary.InError)
	return out
}

func decisionButton(label string, person care.ID, e *summary.Entry, status summary.Status, next string) screen.Button {
	return screen.Button{Label: label, Action: "/do/record.decide", Fields: []screen.Hidden{
		{Name: "person", Value: string(person)},
		{Name: "entry", Value: e.Handle()},
		{Name: "status", Value: string(status)},
		{Name: "next", Value: next},
	}}
}

// openQuestions is a chart.SummaryQuestions: the allergies that no clinician has confirmed.
func openQuestions(_ *care.Look, person care.ID, s *summary.Summary, next string) (out []screen.Prompt, _ error) {
	for i := range s.Allergies {
		e := &s.Allergies[i]
		if !e.Reported() || e.Imported() { // the import asks about a whole history at once
			continue
		}
		out = append(out, screen.Prompt{
			Question: "患者本人有这项过敏吗：%s",
			Subject:  prose.AllergyWords(e),
			Source:   chart.ReporterLabel(e.Reporter),
			Quote:    care.Abridge(e.Passage),
			Answers: []screen.Button{
				decisionButton("是，确认过敏", person, e, summary.Active, next),
				decisionButton("不是，排除", person, e, summary.Refuted, next),
			},
		})
	}
	return out, nil
}
