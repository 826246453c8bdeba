package safety

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/clinical"
)

// factPages names the kinds of record that facts come from. A path is followed by the record's ID, or by the person's.
var factPages = map[protocol.Kind]struct {
	label, path string
	ofPerson    bool
}{
	chart.KindVisitNote:           {"门诊病历", "/record/note/", false},
	"allergy-review":              {"既往史", "/record/allergies/", false},
	"report":                      {"检查报告", "/report/staff/", false},
	"report-held":                 {"医院发来，未归档，待核实", "/report/held/", false},
	"home-visit-held":             {"本站记录，未归档，待核实", "/homevisit/held/", false},
	"unassigned":                  {"本站记录，未归档，待核实", "/exam/unassigned/", false},
	"observation":                 {"测量", "/exam/person/", true},
	care.KindPregnancy:            {"孕产状态", "/identity/person/", true},
	care.KindStatement:            {"患者摘要", "/record/summary/", true},
	chart.KindMedicationStatement: {"正在用的药", "/taking/person/", true},
}

// audience is who reads the alerts about a person.
type audience struct {
	person  care.ID
	role    care.Role // empty outside a view
	visitor bool      // the station has to look the person up first, or an opening would show nothing
	lookup  rx.Basis  // leads there
}

func readAudience(r protocol.Reader, person care.ID) audience {
	a := audience{person: person}
	if l, viewing := r.(*care.Look); viewing {
		a.role = l.Actor.Role
	}
	if no, needed := protocol.AsRefusal(care.NeedChart(r, person)); needed {
		a.visitor, a.lookup = true, rx.Basis{Label: "外站居民须先跨站调档", Path: no.Next}
	}
	return a
}

func (a *audience) basisOf(s care.FactSource) (b rx.Basis, ok bool) {
	if a.visitor {
		return a.lookup, true
	}
	if s.Protected && s.At.IsZero() { // withheld
		return rx.Basis{Label: "打开受特别保护的资料", Path: "/privacy/special/" + string(a.person)}, true
	}
	page, known := factPages[s.Ref.Kind]
	b = rx.Basis{Label: page.label, Day: rx.DayOf(s.At)}
	if slices.Contains(care.Clinicians, a.role) {
		if b.Path = page.path + string(s.Ref.ID); page.ofPerson {
			b.Path = page.path + string(a.person)
		}
	}
	return b, known
}

// heldBasis leads to where a held item is filed.
func (a *audience) heldBasis(s *summary.Statement) rx.Basis {
	b := rx.Basis{Label: chart.SourceLabel(s), Day: rx.DayOf(s.At)}
	if slices.Contains(care.Clinicians, a.role) {
		b.Path = s.HeldPath
	}
	return b
}

// GradeColours gives the colour of an alert.
var GradeColours = map[chart.Grade]screen.Kind{chart.GradeBlocked: screen.Bad, chart.GradeNeedsReason: screen.Bad, chart.GradeInfo: screen.Info}

const codeSuspected = "allergy-suspected"

// QuotesReaction reports whether a finding quotes a possible reaction that a list may point to.
func QuotesReaction(f chart.Finding) bool {
	return f.Code == codeSuspected && !slices.ContainsFunc(f.Basis, func(s care.FactSource) bool { return s.Protected })
}

// AlertOf names the other medicines that a finding is about and, if asked to, this prescription's own.
func AlertOf(r protocol.Reader, c *rx.Case, f *chart.Finding, nameLines bool) (rx.Said, error) {
	var names []string
	var lines []summary.Statement
	for _, n := range f.Lines {
		if nameLines {
			names = append(names, c.Lines[n].Name)
		}
		if !slices.ContainsFunc(f.Statements, func(s *summary.Statement) bool { return s.Fact == summary.Medicine }) {
			continue
		}
		use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: c.Lines[n].Dosage})
		if err != nil {
			return rx.Said{}, err
		}
		lines = append(lines, use)
	}
	for _, id := range f.With {
		m, _, err := chart.FindMedicine(r, id)
		if err != nil {
			return rx.Said{}, err
		}
		names = append(names, m.Generic)
	}
	a := readAudience(r, c.Person)
	return a.alert(f, names, lines, rx.DayOf(r.Now())), nil
}

// alert words a finding. names are those of its catalogue medicines, and lines may replace its medicines in use.
func (a *audience) alert(f *chart.Finding, names []string, lines []summary.Statement, today string) rx.Said {
	out := rx.Said{Kind: GradeColours[f.Grade], Words: f.Words, Args: f.Args, Rule: f.Rule, Citation: f.Citation}
	out.Code, out.Serious = f.Code, f.Grade == chart.GradeNeedsReason
	switch f.Code {
	case codeSuspected, rx.CodeRestarted:
		if !out.Serious {
			out.Kind = screen.Warn
		}
	case rx.CodeOverruled:
		out.Remarks = []rx.Said{{Words: "开这张处方时还不知道这一点"}}
	}
	out.Note = f.Grade == chart.GradeInfo && f.Rule != "" && !f.Unchecked && a.role != care.Pharmacist
	if f.Quote != "" {
		out.Kind, out.Note = screen.Warn, false
		out.Remarks = []rx.Said{{Words: "病历里写着“%s”", Args: []any{f.Quote}}}
	}
	sources := slices.Clone(f.Basis)
	if a.visitor && (f.Code == rx.CodeRestarted || f.Code == rx.CodeOverruled) {
		out.Words, out.Args = "这种药已被停用或改了用法，请调档后核对", nil
	}
	for _, s := range f.Statements {
		if a.visitor && s.Fact != summary.Allergy { // a visited station sees allergies, but no chart
			sources = append(sources, chart.StatementSource(s))
			continue
		}
		if s.Fact == summary.Medicine && s.Order.Medicine == "" {
			names = append(names, s.Name)
		}
		if s.Fact == summary.Medicine && s.Held { // it is not on the list of medicines in use
			sources = slices.DeleteFunc(sources, func(source care.FactSource) bool { return source.Ref.ID == s.ID })
			out.Basis = append(out.Basis, a.heldBasis(s))
		}
		if s.Fact == summary.Allergy && !s.At.IsZero() {
			sources = append(sources, chart.StatementSource(s))
		}
		describeStatement(&out, s, lines, today)
	}
	for _, source := range sources {
		if b, ok := a.basisOf(source); ok && !slices.Contains(out.Basis, b) {
			out.Basis = append(out.Basis, b)
		}
	}
	if a.visitor && f.Words == protectedConflictWords {
		out.Basis = append(out.Basis, a.lookup)
	}
	out.With = strings.Join(names, " + ")
	return out
}

// describeStatement adds what is uncertain about one of a finding's statements, and whether a line can take its place.
func describeStatement(s *rx.Said, about *summary.Statement, lines []summary.Statement, today string) {
	if about.Reported() {
		s.Remarks = append(s.Remarks, rx.Said{Words: chart.ReporterLabel(about.Reporter)})
	}
	if about.Fact == summary.Result {
		s.Remarks = append(s.Remarks, rx.Said{Words: about.Name}, rx.Said{Words: about.Sample.String()})
	}
	if about.Fact != summary.Medicine {
		return
	}
	if about.RanOut(today) {
		s.Remarks = append(s.Remarks, rx.Said{Words: "%s可能已用完（开到 %s），请问清是否还在用", Args: []any{about.Name, about.Until}})
	}
	for i := range lines {
		if alternatives(&lines[i], about) {
			s.Replaceable = append(s.Replaceable, about.Key)
		}
	}
}

// Sourced lists the alerts that come from a rule, each rule once.
func (c Recheck) Sourced() (out []rx.Said) {
	for _, s := range c.Alerts {
		if s.Rule != "" && !slices.ContainsFunc(out, func(o rx.Said) bool { return o.Rule == s.Rule }) {
			out = append(out, s)
		}
	}
	return out
}

// Notes lists the folded alerts.
func (c Recheck) Notes() []rx.Said { return NotesIn(c.Alerts) }

// NotesIn picks the alerts that pages fold into one line.
func NotesIn(alerts []rx.Said) []rx.Said {
	return slices.DeleteFunc(slices.Clone(alerts), func(s rx.Said) bool { return !s.Note })
}

// RuleSet says whose rules the alerts follow.
func (k *Checker) RuleSet(r protocol.Reader) (out []rx.Said, err error) {
	for _, status := range care.Contributions[chart.RuleSetStatus](k.Roster) {
		sentences, err := status(r)
		if err != nil {
			return nil, err
		}
		for _, s := range sentences {
			out = append(out, rx.Said{Words: s.Words, Args: s.Args})
		}
	}
	return out, nil
}

// FactRow is a patient fact that the check used.
type FactRow struct {
	Name, Value string // zh-CN
	Basis       rx.Basis
}

// FactRows lists the known facts, if the patient's consent and their protection let the viewer see them.
func FactRows(l *care.Look, person care.ID, f *chart.PatientFacts) (out []FactRow, err error) {
	if may, err := l.MayShow(person, care.ConsentHealth); err != nil || !may {
		return nil, err
	}
	add := func(name, value string, source care.FactSource) {
		if err != nil || source.At.IsZero() {
			return
		}
		var shown bool
		if shown, err = care.MayShowFact(l, person, source); shown {
			a := readAudience(l, person)
			basis, _ := a.basisOf(source)
			basis.Label = cmp.Or(chart.ResultSourceLabel(&f.Summary, source), basis.Label)
			out = append(out, FactRow{name, value, basis})
		}
	}
	egfr := f.EGFR
	if f.Summary.Result(summary.EGFR).Sample.Estimated { // as the banner shows it
		egfr.Value = math.Floor(egfr.Value)
	}
	pregnancy := pregnancyLabels[f.Pregnancy.Status]
	if f.Summary.Pregnancy.Passage != "" {
		pregnancy = "妊娠期（待核实）"
	}
	add("怀孕或哺乳", pregnancy, f.Pregnancy.Source)
	for _, m := range []struct {
		name, unit string
		chart.Measurement
	}{
		{"体重", "kg", f.Weight},
		{"血肌酐", "µmol/L", f.Creatinine},
		{"eGFR", "mL/min/1.73 m²", egfr},
		{"血钾", "mmol/L", f.Potassium},
		{"ALT", "U/L", f.ALT},
		{"AST", "U/L", f.AST},
		{"总胆红素", "µmol/L", f.Bilirubin},
		{"血小板", "×10⁹/L", f.Platelets},
	} {
		add(m.name, chart.ShortNumber(m.Value)+" "+m.unit, m.Source)
	}
	for _, e := range f.Summary.ProposedResults {
		if e.Holds() || !e.Sample.Estimated {
			add(e.Name, e.Sample.String(), chart.StatementSource(&e.Statement))
		}
	}
	return out, err
}

var pregnancyLabels = map[chart.PregnancyStatus]string{
	chart.PregnancyNo: "没有", chart.PregnancyYes: "怀孕", chart.PregnancyBreastfeeding: "哺乳",
}

// Recheck is the safety check repeated at the counter.
type Recheck struct {
	Alerts    []rx.Said
	Unchecked []rx.Said
	Verified  *screen.Field // asked for when a serious alert arose after the review
	RuleSet   []rx.Said
}

// SubstancesOf lists the ingredients of a medicine in use.
func SubstancesOf(s *summary.Statement) (out []clinical.Substance) {
	for code := range strings.FieldsSeq(s.Code) {
		out = append(out, clinical.Drugs().Substance(code))
	}
	return out
}

// alternatives reports whether two medicines share a therapeutic subgroup (ATC level 2). Only then does an alert offer
// to stop one for the other: it must not suggest giving up warfarin for ibuprofen.
func alternatives(a, b *summary.Statement) bool {
	const subgroupLength = 3
	subgroups := func(s *summary.Statement) (out []string) {
		for _, substance := range SubstancesOf(s) {
			for _, code := range substance.ATC {
				out = append(out, code[:min(len(code), subgroupLength)])
			}
		}
		return out
	}
	return slices.ContainsFunc(subgroups(a), func(group string) bool { return slices.Contains(subgroups(b), group) })
}
