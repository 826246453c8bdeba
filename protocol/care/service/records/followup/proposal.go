package followup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/screen"
)

const proposedPath = "/followup/proposed"

// proposal is a register for which the patient summary suggests a resident.
type proposal struct {
	condition string
	entry     *summary.Entry
}

// proposalsFor leaves out a register that the resident is on or has left, since a doctor has decided on that.
func proposalsFor(r protocol.Reader, person care.ID, conditions []summary.Entry) (out []proposal, _ error) {
	for i := range conditions {
		e := &conditions[i]
		if e.Protected {
			continue
		}
		for _, condition := range registersOf(e) {
			if !slices.ContainsFunc(out, func(p proposal) bool { return p.condition == condition }) {
				out = append(out, proposal{condition, e})
			}
		}
	}
	if len(out) == 0 {
		return nil, nil
	}
	who, err := care.PersonOf(r, person)
	if err != nil {
		return nil, err
	}
	if !mayEnrol(&who, r.Now()) {
		return nil, nil
	}
	enrolments, err := care.RecordsOf(r, EnrolmentKind, person)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(out, func(p proposal) bool {
		return slices.ContainsFunc(enrolments, func(f care.Found[Enrolment]) bool { return f.Value.Condition == p.condition })
	}), nil
}

func mayEnrol(who *care.Person, now time.Time) bool {
	age := who.Age(now)
	return who.Died == "" && (age < 0 || age >= rules.MinAge)
}

// registerByCategory has the ICD-10 categories of primary hypertension, and of type 2 or unspecified diabetes.
var registerByCategory = map[string]string{
	"I10": Hypertension, "I11": Hypertension, "I12": Hypertension, "I13": Hypertension,
	"E11": Diabetes, "E14": Diabetes,
}

// registersOf takes only a diagnosis that was read in full: 排除糖尿病 enrols nobody, whatever its code.
func registersOf(e *summary.Entry) (conditions []string) {
	if e.Unread || e.Status != summary.Active {
		return nil
	}
	for code := range strings.SplitSeq(e.ICD(), ",") {
		if register := registerByCategory[code[:min(len(code), 3)]]; register != "" {
			conditions = append(conditions, register)
		}
	}
	return conditions
}

func (p proposal) button(person care.ID, next string) screen.Button {
	return screen.Button{Label: "纳入慢病管理", Action: "/do/followup.enrol", Fields: []screen.Hidden{
		{Name: "person", Value: string(person)},
		{Name: "condition", Value: p.condition},
		{Name: "next", Value: next},
	}}
}

// proposalQuestions is a chart.SummaryQuestions. It asks about an imported condition until the day on which that is
// confirmed; after that only the list of proposals has the resident.
func proposalQuestions(l *care.Look, person care.ID, s *summary.Summary, next string) (out []screen.Prompt, _ error) {
	if l.Actor.Role != care.Doctor || care.NeedChart(l, person) != nil {
		return nil, nil
	}
	imported := slices.DeleteFunc(slices.Clone(s.Conditions), func(e summary.Entry) bool {
		return !slices.ContainsFunc(e.Statements(), (*summary.Statement).Imported)
	})
	proposals, err := proposalsFor(care.NewSummaryReader(l), person, imported)
	if err != nil {
		return nil, err
	}
	for _, p := range proposals {
		if p.entry.Reported() || dayOf(p.entry.At) == s.Today {
			out = append(out, screen.Prompt{
				Question: "建议纳入慢病随访：%s",
				Subject:  p.entry.Name,
				Source:   "原系统的档案里有这种病",
				Answers:  []screen.Button{p.button(person, next)},
			})
		}
	}
	return out, nil
}

// ProposedPage lists the residents of a village whom their conditions suggest for a register.
type ProposedPage struct {
	Table    screen.Table
	Withheld int // residents who have not consented yet
}

type proposedRow struct {
	proposal
	person      care.ID
	name, group string
}

// diagnosisKinds are the records, besides imported rows, that give a patient summary its conditions.
var diagnosisKinds = []protocol.Kind{chart.KindVisitNote, care.KindStatement, documentreference.KindHospitalDocument}

// mayHaveCondition costs one scan a kind, which is far less than a summary.
func (ports Ports) mayHaveCondition(r protocol.Reader, person care.ID) (bool, error) {
	for _, kind := range diagnosisKinds {
		for _, err := range care.Every(r, care.ByPerson(kind).For(person)) {
			return err == nil, err
		}
	}
	return ports.HasImportedCondition(r, person)
}

// proposalsAt builds a summary only for a resident who is old enough and may have a condition.
func (ports Ports) proposalsAt(r protocol.Reader, site protocol.Site, person care.ID) (who care.Person, _ []proposal, _ error) {
	possible, err := ports.mayHaveCondition(r, person)
	if err != nil || !possible {
		return who, nil, err
	}
	if who, err = care.ReadOrNone(r, care.ResidentKind, person); err != nil {
		return who, nil, err
	}
	if who.Home != site { // the index also has homes that another station stated without authority
		return who, nil, nil
	}
	if !mayEnrol(&who, r.Now()) {
		return who, nil, nil
	}
	s, err := chart.SummaryOf(r, person, summary.Condition)
	if err != nil {
		return who, nil, err
	}
	proposals, err := proposalsFor(r, person, s.Conditions)
	return who, proposals, err
}

func (ports Ports) proposedPage(l *care.Look, in list.Query) (page ProposedPage, _ error) {
	site, err := ownSite(l)
	if err != nil {
		return page, err
	}
	var rows []proposedRow
	r := care.Unmasked(l)
	for f, err := range care.Every(r, residentsOf(site)) {
		if err != nil {
			return page, fmt.Errorf("list the village: %w", err)
		}
		who, proposals, err := ports.proposalsAt(r, site, f.Ref.ID)
		if err != nil {
			return page, err
		}
		if len(proposals) == 0 {
			continue
		}
		consented, err := care.Consented(r, f.Ref.ID, care.ConsentHealth)
		if err != nil {
			return page, err
		}
		if !consented {
			page.Withheld++
			continue
		}
		for _, p := range proposals {
			rows = append(rows, proposedRow{p, f.Ref.ID, who.Name, who.Group})
		}
	}
	sorting.SortStableFunc(rows, func(a, b proposedRow) int { return cmp.Compare(a.group, b.group) })
	page.Table, err = list.List[proposedRow]{
		Title:   "建议纳入随访",
		Empty:   "这份名单上没有人",
		Path:    proposedPath,
		Columns: proposedColumns,
		Rows:    list.Of(rows),
		Person:  func(r *proposedRow) care.ID { return r.person },
	}.Show(l, in)
	return page, err
}

var proposedColumns = []list.Column[proposedRow]{
	{
		Label: "姓名",
		Value: func(r *proposedRow) any { return r.name },
		Link:  func(r *proposedRow) string { return personPath + string(r.person) },
	},
	{Label: "村民小组", Value: func(r *proposedRow) any { return r.group }},
	{Label: "管理病种", Value: func(r *proposedRow) any { return list.Word(Label("condition", r.condition)) }},
	{Label: "操作", PageOnly: true, Value: func(r *proposedRow) any {
		return screen.Cell{Buttons: []screen.Button{r.button(r.person, proposedPath)}}
	}},
}
