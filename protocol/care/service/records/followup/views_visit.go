package followup

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

type formInput struct {
	care.AboutPerson
	Past bool `json:"past,omitzero"`
}

// FormPage is the visit form for all of a patient's registers.
type FormPage struct {
	Person            care.ID
	Past, AskFasting  bool
	ReadingsOf        string
	Origins           []care.Told // of the readings that fill the form
	Last              string      // date and readings of the previous visit
	Fields            map[string][]screen.Field
	Symptoms, Dangers screen.Choices
	Drugs, MoreDrugs  []Drug
}

func (ports Ports) formPage(l *care.Look, in formInput) (FormPage, error) {
	l.Saw(in.Person, 1)
	page := FormPage{Person: in.Person, Past: in.Past, Fields: map[string][]screen.Field{}}
	p, err := needPatient(l, in.Person, dayOf(l.Now()))
	if err != nil {
		return page, err
	}
	var f Findings
	var last Visit
	if len(p.visits) > 0 && care.NeedOpening(l, l.Actor, p.visits[0].Head()) == nil {
		last = p.visits[0].Value
		page.Last = last.Date + " " + last.Readings()
	}
	if !in.Past {
		if f, err = ports.Readings(l, in.Person, p.today); err != nil {
			return page, err
		}
		if f.Measurements != (Measurements{}) {
			page.ReadingsOf, page.AskFasting = p.today, p.has(Diabetes) && f.Glucose == "" && f.RandomGlucose != ""
		}
		if page.ReadingsOf != "" && ports.Origins != nil {
			if page.Origins, err = ports.Origins(l, in.Person); err != nil {
				return page, err
			}
		}
		f.Date, f.Habits, f.Goals, f.GoalWeight = p.today, last.Habits, last.Goals, last.GoalWeight
		page.Drugs, err = offeredDrugs(l, in.Person, &last)
	}
	f.Mode = "clinic"
	for i := range p.visits {
		f.Height = cmp.Or(f.Height, p.visits[i].Value.Height)
	}
	shown := min(len(page.Drugs)+1, maxDrugs)
	lines := append(page.Drugs, make([]Drug, maxDrugs)...)
	page.Drugs, page.MoreDrugs = lines[:shown], lines[shown:maxDrugs]
	for _, s := range f.sections() {
		for _, i := range s.items {
			if i.Optional = s.name != "visit"; i.only == "" || p.has(i.only) || i.Value != "" {
				page.Fields[s.name] = append(page.Fields[s.name], i.Field)
			}
		}
	}
	page.Symptoms, page.Dangers = choices("symptoms", "症状", nil), choices("dangerSigns", "危险征象（有任何一项须立即转诊）", nil)
	page.Symptoms.Options = slices.DeleteFunc(page.Symptoms.Options, func(o screen.Option) bool { return !p.asksSymptom(o.Value) })
	return page, err
}

// asksSymptom reports whether the official form of one of the patient's registers has a symptom.
func (p *patient) asksSymptom(code string) bool {
	return slices.ContainsFunc(p.enrolments, func(e Enrolment) bool { return slices.Contains(FormSymptoms(e.Condition), code) })
}

// offeredDrugs are those of the last visit, updated by what the summary has started, changed or stopped since. Protected
// orders are left out, because the visit is printed and uploaded unprotected.
func offeredDrugs(l *care.Look, person care.ID, last *Visit) ([]Drug, error) {
	if err := care.NeedChart(l, person); err != nil {
		return nil, err
	}
	s, err := chart.SummaryOf(l, person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	drugs := slices.Clone(last.Drugs)
	for _, e := range slices.Backward(s.Entries()) {
		named := func(d Drug) bool { return d.names(&e) }
		if unchanged := dayOf(e.At) < last.Date && len(last.Drugs) > 0; unchanged {
			if at := slices.IndexFunc(drugs, func(d Drug) bool { return d.Name == e.Name }); at >= 0 && !e.Protected {
				drugs[at].Name = e.Title()
			}
			continue
		}
		if e.Status == summary.Stopped {
			drugs = slices.DeleteFunc(drugs, named)
		}
		if !e.Holds() || e.Protected || e.Reported() {
			continue
		}
		drugs = slices.DeleteFunc(drugs, named)
		for _, o := range e.Orders() {
			if !o.Protected && !o.Reported() {
				drugs = append(drugs, Drug{o.Title(), o.Order.Amount, chart.DosageOf(o.Order).FrequencyLabel()})
			}
		}
	}
	return drugs, nil
}

// names reports whether a line is a medicine of the summary, at any strength and under any of its names.
func (d Drug) names(e *summary.Entry) bool {
	name, _, _ := strings.Cut(d.Name, " ")
	product := summary.Product{Name: name, Substances: clinical.Drugs().Resolve(name, clinical.Drugs().Lookup(name), "")}
	return d.Name == e.Name || name == e.Name || product.Key("") == e.Key
}

type visitInput struct {
	Visit care.ID `json:"visit"`
}

// VisitPage is a saved visit with what to do next.
type VisitPage struct {
	Visit
	ID                  care.ID
	MayEdit, Past       bool
	Task                care.Task
	Results             screen.Table
	Forms               []OfficialForm
	VoidNote, ReferNote screen.Field
}

func (v *Visit) nextStep(o Outcome) string {
	switch {
	case len(v.Refer) > 0:
		return "转诊，并按期随访转诊情况"
	case o.Class == Controlled && v.Outcome(Hypertension) == nil && v.pressureRaised():
		return "血压偏高，请复测并评估是否纳入高血压管理"
	case o.Class == Controlled:
		return "常规随访"
	case o.Class == Unassessed && o.Condition == Diabetes:
		return "请补测空腹血糖"
	case o.Class == Unassessed:
		return "请补测血压"
	}
	return "核实服药情况，必要时调整用药"
}

// dueCell is the date that the lists have, with the reason if it does not follow from the visit alone.
func (p *patient) dueCell(id care.ID, v *Visit, condition string) screen.Cell {
	if !p.has(condition) {
		return screen.Cell{Text: "未在管理中"}
	}
	cell := screen.Cell{Text: p.due(condition)}
	switch {
	case p.nextDue() < cell.Text:
		cell.Note = "另一病种先到期，届时一并随访"
	case !p.isLatest(id, condition):
		cell.Note = "以最近一次随访为准"
	case !v.faceToFace() && cell.Text == p.faceToFaceDue(condition):
		cell.Note = "电话随访不代替面访，这是例行面访的到期日"
	}
	return cell
}

func visitPage(l *care.Look, in visitInput) (VisitPage, error) {
	v, rec, err := care.Read(l, VisitKind, in.Visit)
	if err == nil {
		err = l.NeedConsent(v.Person, care.ConsentHealth)
	}
	if err != nil {
		return VisitPage{}, err
	}
	task, err := care.ReadOrNone(l, care.TaskKind, referralTaskID(in.Visit))
	if err != nil {
		return VisitPage{}, err
	}
	p, err := loadPatient(l, v.Person, dayOf(l.Now()))
	if err != nil {
		return VisitPage{}, err
	}
	l.Saw(v.Person, 1)
	v.referIf(task.State != "" && len(v.Refer) == 0, backlogReason)
	page := VisitPage{
		Task:  task,
		Visit: v, ID: in.Visit, MayEdit: l.Actor.Role == care.Doctor && v.Voided == "", Past: v.Date < dayOf(v.At),
		VoidNote:  screen.Field{Name: "note", Label: "作废原因"},
		ReferNote: screen.Field{Name: "note", Apart: "-refer", Label: "转诊去向或未转诊的原因"},
	}
	page.Results.Columns = []screen.Column{{Label: "管理病种"}, {Label: "此次随访分类"}, {Label: "控制目标"}, {Label: "处理建议"}, {Label: "下次随访日期"}}
	for _, o := range v.Outcomes {
		page.Results.Rows = append(page.Results.Rows, screen.Row{Cells: []screen.Cell{
			{Text: Label("condition", o.Condition)}, {Mark: o.mark()}, {Text: o.Target}, {Text: v.nextStep(o)},
			p.dueCell(in.Visit, &v, o.Condition),
		}})
		printed := p.withDueDates(care.Found[Visit]{Record: rec, Value: v})
		form, err := officialForm(l, o.Condition, []care.Found[Visit]{printed}, 1)
		if err != nil {
			return page, err
		}
		page.Forms = append(page.Forms, form)
	}
	return page, nil
}
