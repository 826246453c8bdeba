package followup

import (
	"cmp"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

type personInput struct {
	care.AboutPerson
	list.Query
}

// PersonPage is a resident's registers and visits.
type PersonPage struct {
	ID             care.ID
	MayEdit        bool
	Registers      []Register
	ExaminationDue string // empty if they are on no register
	Visits         screen.Table
}

// Register is a resident's standing in one register, with the forms that change it.
type Register struct {
	Condition, Name  string
	Due, Target      string // empty unless enrolled
	Ended, EndReason string
	Fields           []screen.Field
	Risks            screen.Choices
	End              screen.Field
}

func personPage(l *care.Look, in personInput) (PersonPage, error) {
	l.Saw(in.Person, 1)
	p, loadErr := loadPatient(l, in.Person, dayOf(l.Now()))
	dead, err := care.Deceased(l, in.Person)
	page := PersonPage{ID: in.Person, MayEdit: l.Actor.Role == care.Doctor && !dead}
	if err := cmp.Or(loadErr, err); err != nil {
		return page, err
	}
	for _, c := range valueSets["condition"] {
		former, err := care.ReadOrNone(l, EnrolmentKind, enrolmentID(in.Person, c.Value))
		if err != nil {
			return page, err
		}
		page.Registers = append(page.Registers, p.register(c.Value, &former))
	}
	if len(p.enrolments) > 0 {
		page.ExaminationDue = p.examinationDue()
	}
	page.Visits, err = visitTable(l, in)
	return page, err
}

func (p *patient) register(condition string, former *Enrolment) Register {
	e, since := cmp.Or(p.enrolment(condition), former), p.today
	r := Register{
		Condition: condition, Name: Label("condition", condition), Ended: e.Ended, EndReason: Label("endReason", e.EndReason),
		Risks: choices("risks", "高危病史", e.Risks), End: coded("endReason", "终止管理原因", "").Field,
	}
	if p.has(condition) {
		r.Due, since = p.due(condition), e.Since
		_, r.Target = p.control(condition, &Findings{Date: p.today})
	}
	r.Risks.Apart, r.End.Apart = condition, condition
	r.Fields = []screen.Field{
		{Name: "since", Apart: condition, Label: "纳入管理日期", Type: "date", Value: since},
		{Name: "diagnosed", Apart: condition, Label: "确诊年月", Value: e.Diagnosed, Optional: true},
	}
	return r
}

func choices(field, legend string, checked []string) screen.Choices {
	c := screen.Choices{Name: field, Legend: legend, Many: true, Options: slices.Clone(valueSets[field])}
	for i := range c.Options {
		c.Options[i].Checked = slices.Contains(checked, c.Options[i].Value)
	}
	return c
}

// visitTable declares no Person: the page is one patient's, and the audit names them.
func visitTable(l *care.Look, in personInput) (screen.Table, error) {
	if err := care.NeedChart(l, in.Person); err != nil {
		return screen.Table{}, err
	}
	row := func(f care.Found[Visit]) (list.Values, bool) {
		v := &f.Value
		cells := []screen.Cell{{Text: v.Date, Href: visitPath + string(f.Ref.ID)}, {Text: Label("mode", v.Mode)}, {}, {}, {}}
		switch {
		case care.NeedOpening(l, l.Actor, f.Head()) != nil:
			cells[2].Text = "内容受特别保护"
		case v.Voided != "":
			cells[2].Text = "已作废"
		default:
			cells[2].Text, cells[3].Mark, cells[4].Mark = v.Readings(), v.Outcome(Hypertension).mark(), v.Outcome(Diabetes).mark()
			if len(v.Refer) > 0 {
				cells[2].Mark = &screen.Mark{Kind: screen.Bad, Text: "需转诊"}
			}
		}
		return list.Row("", cells), true
	}
	return list.List[list.Values]{
		Title: "随访记录", Empty: "暂无随访记录", Path: personPath + string(in.Person),
		Columns: list.Positional([]string{"随访日期", "随访方式", "血压和血糖", "高血压", "2型糖尿病"}),
		Rows:    list.From(care.Unmasked(l), VisitsByPerson.For(in.Person).NewestFirst(), row), // row checks protection
	}.Show(l, in.Query)
}

func (o *Outcome) mark() *screen.Mark {
	if o == nil {
		return nil
	}
	if o.Class == Controlled {
		return &screen.Mark{Kind: screen.Good, Text: Label("class", o.Class)}
	}
	return &screen.Mark{Kind: screen.Warn, Text: Label("class", o.Class)}
}
