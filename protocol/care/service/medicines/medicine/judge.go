package medicine

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// drug is a medicine of a course, with what the tables know of it.
type drug struct {
	chart.Medicine
	id         care.ID // empty for an outside medicine
	line       int     // of the course; -1: they take it already
	dosage     chart.Dosage
	substances []clinical.Substance
	diluent    map[string]bool    // those of substances that only carry the others
	source     *care.FactSource   // where an outside medicine was recorded
	order      *summary.Statement // of a medicine in use

	folded      string // the generic name, by clinical.FoldDrugName
	unit        measures
	preparation chart.Preparation
	bag         *bag // of an intravenous line

	pregnancyRuled bool // a rule on pregnancy or breastfeeding was raised for it
}

func (ref *reference) drug(m *chart.Medicine, id care.ID, line int) drug {
	d := drug{Medicine: *m, id: id, line: line, diluent: map[string]bool{}}
	d.substances = ref.Resolve(m.Generic, m.Ingredients, m.Group)
	d.folded = clinical.FoldDrugName(m.Generic)
	potency := 0.0
	for _, s := range d.substances {
		d.diluent[s.Code] = ref.sets["@diluent"].has(&d, s)
		potency = max(potency, ref.potency[s.Code])
	}
	d.unit = measuresOf(m, potency)
	return d
}

func (d *drug) fits(set clinical.DrugSet) bool { return set.Contains(d.substances...) }

// localRoutes give little systemic exposure: inhaled, eye, nose, throat, wound, skin and other topical use.
var localRoutes = []string{"5", "607", "608", "609", "611", "612", "699"}

// local reports whether the prescribed route is local; for a current medicine, whether all its routes are.
func (d *drug) local() bool {
	systemic := func(route string) bool { return !slices.Contains(localRoutes, route) }
	if d.line < 0 && len(d.Routes) > 0 {
		return !slices.ContainsFunc(d.Routes, systemic)
	}
	return !systemic(d.dosage.Route)
}

// route is the prescribed route or, for a current medicine without one, the catalogue's usual route.
func (d *drug) route() string {
	if d.dosage.Route == "" && len(d.Routes) > 0 {
		return d.Routes[0]
	}
	return d.dosage.Route
}

// unclassified names the ingredients that the tables do not know.
func (ref *reference) unclassified(d *drug) (names []string) {
	for _, s := range d.substances {
		if len(s.ATC) == 0 && len(s.Names) == 0 {
			names = append(names, s.Code)
		}
	}
	return names
}

// hearing is one course while it is judged.
type hearing struct {
	*aid
	chart.Course
	now          time.Time
	months, days int    // age, completed; -1: unknown
	day          string // yyyy-mm-dd
	diseases     map[string]care.FactSource
	established  []chart.Dosage // what they take, or took lately
	unprescribed bool           // a resident asks about the lines
	drugs        []drug         // the lines first
	found        []chart.Finding

	otherFluids float64 // ml a day, of Course.Infusions

	criticalResults map[string]*summary.Statement // by the disease that each stands for
	heldDiseases    map[string]care.FactSource    // those that a held vital sign stands for
}

// ageAt returns completed months and days, or -1 for both.
func ageAt(birth string, now time.Time) (months, days int) {
	born, err := time.ParseInLocation(time.DateOnly, birth, care.Zone)
	if err != nil || born.After(now) {
		return -1, -1
	}
	months = (now.Year()-born.Year())*12 + int(now.Month()-born.Month())
	if now.Day() < born.Day() {
		months--
	}
	return months, int(now.Sub(born).Hours() / 24)
}

// check looks at a course under a rule set.
func check(r protocol.Reader, a *aid, c chart.Course) ([]chart.Finding, error) {
	now := r.Now().In(care.Zone)
	h := hearing{aid: a, Course: c, now: now, day: now.Format(time.DateOnly)}
	h.months, h.days = ageAt(c.Birth, now)
	if c.UnlistedHerb != "" {
		h.drugs = []drug{h.drug(&chart.Medicine{Ingredients: []string{c.UnlistedHerb}}, "", 0)}
		h.applyRules()
		return h.found, nil
	}
	for i, line := range c.Lines {
		m, found, err := chart.FindMedicine(r, line.Medicine)
		if err != nil {
			return nil, err
		}
		if !found || !m.Usable(r.Now()) {
			h.say(chart.GradeBlocked, "medicine-out", "这种药不在药品目录里，或已停用，请换一种", i)
			continue
		}
		m = m.Controlled()
		d := h.drug(&m, line.Medicine, i)
		d.dosage = line
		if i < len(c.Preparations) {
			d.preparation = c.Preparations[i]
		}
		h.drugs = append(h.drugs, d)
	}
	if err := h.addCurrent(r); err != nil {
		return nil, err
	}
	if err := h.allergies(r); err != nil {
		return nil, err
	}
	if err := h.addOtherFluids(r); err != nil {
		return nil, err
	}
	h.readProblems()
	h.readSigns()
	h.readCriticalValues()
	h.fillBags()
	h.applyRules()
	h.applyRulesToNote()
	for i := range h.drugs {
		d := &h.drugs[i]
		if d.line >= 0 {
			h.checkLine(d)
		}
		if names := h.unclassified(d); len(names) > 0 {
			h.unchecked("ingredient-unchecked", "缺少成分“%s”的资料，过敏、相互作用和禁忌未能完整核对", d, strings.Join(names, "、"))
		}
	}
	h.foldHerbNotices()
	sorting.SortStableFunc(h.found, func(a, b chart.Finding) int {
		return cmp.Or(cmp.Compare(b.Grade, a.Grade), slices.Compare(a.Lines, b.Lines), cmp.Compare(a.Code, b.Code))
	})
	return h.found, nil
}

// checkLine runs the checks that are no rows of the rule set.
func (h *hearing) checkLine(d *drug) {
	h.kept(d)
	h.rules(d)
	h.potassium(d)
	h.dose(d)
	h.herbHandling(d)
	h.infusionGaps(d)
	h.pregnancyData(d)
}

// report adds a finding about some drugs. Of findings with one code about the same drugs, the gravest stays.
func (h *hearing) report(f chart.Finding, about ...*drug) {
	for _, d := range about {
		if d != nil && d.order != nil {
			f.Statements = append(f.Statements, d.order)
		}
		switch {
		case d == nil:
		case d.line >= 0:
			f.Lines = append(f.Lines, d.line)
		case d.source != nil:
			f.Basis = append(slices.Clip(f.Basis), *d.source)
		default:
			f.With = append(f.With, d.id)
		}
	}
	i := slices.IndexFunc(h.found, func(g chart.Finding) bool {
		return g.Code == f.Code && slices.Equal(g.Lines, f.Lines) && slices.Equal(g.With, f.With) &&
			slices.Equal(h.outsideOf(&g), h.outsideOf(&f))
	})
	if i < 0 {
		h.found = append(h.found, f)
	} else if f.Grade > h.found[i].Grade {
		h.found[i] = f
	}
}

// outsideOf lists the outside medicines that a finding is about.
func (h *hearing) outsideOf(f *chart.Finding) (out []int) {
	for i := range h.Facts.Outside {
		if slices.Contains(f.Basis, h.Facts.Outside[i].Source) {
			out = append(out, i)
		}
	}
	return out
}

func (h *hearing) say(grade chart.Grade, code protocol.Code, words string, line int, args ...any) {
	h.report(chart.Finding{Code: code, Grade: grade, Lines: []int{line}, Words: words, Args: args})
}

// unchecked reports a check that could not be made, for one drug or, if d is nil, for the whole course.
func (h *hearing) unchecked(code protocol.Code, words string, d *drug, args ...any) {
	h.report(chart.Finding{Code: code, Grade: chart.GradeInfo, Unchecked: true, Words: words, Args: args}, d)
}

// pregnancyData reports a drug that has neither a rule nor a record of use in pregnancy or breastfeeding.
func (h *hearing) pregnancyData(d *drug) {
	if d.pregnancyRuled || d.local() && !h.sets["@any-route"].fits(d) {
		return
	}
	if h.Pregnant && !h.sets["@usual-in-pregnancy"].covers(d) || h.Nursing && !h.sets["@usual-in-nursing"].covers(d) {
		h.unchecked("pregnancy-no-rule", "没有这种药在孕期或哺乳期的资料，请查说明书", d)
	}
}
