package medicine

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// drug is a medicine of a course, with what the tables know of it.
type drug struct {
	care.Medicine
	id         care.ID
	line       int // of the course; -1: they take it already
	dosage     care.Dosage
	substances []clinical.Substance
}

func (a *aid) drug(m *care.Medicine, id care.ID, line int) drug {
	return drug{Medicine: *m, id: id, line: line, substances: a.Resolve(m.Generic, m.Ingredients, m.Group)}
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

// exempt reports whether interaction and patient rules pass over a drug because of its route.
func (a *aid) exempt(d *drug) bool { return d.local() && !d.fits(a.sets["@any-route"]) }

// unclassified names the ingredients that the tables cannot fully check.
func (a *aid) unclassified(d *drug) (names []string) {
	for _, s := range d.substances {
		if len(s.ATC) == 0 {
			names = append(names, a.Name(s.Code))
		}
	}
	return names
}

// hearing is one course while it is judged.
type hearing struct {
	*aid
	care.Course
	months int    // age in completed months; -1: unknown
	day    string // yyyy-mm-dd
	drugs  []drug
	found  []care.Finding
}

func ageInMonths(birth string, now time.Time) int {
	born, err := time.ParseInLocation(time.DateOnly, birth, care.Zone)
	if err != nil || born.After(now) {
		return -1
	}
	months := (now.Year()-born.Year())*12 + int(now.Month()-born.Month())
	if now.Day() < born.Day() {
		months--
	}
	return months
}

// Judge is care.JudgeMedicines.
func Judge(r protocol.Reader, c care.Course) ([]care.Finding, error) {
	now := r.Now().In(care.Zone)
	h := hearing{aid: tables(), Course: c, months: ageInMonths(c.Birth, now), day: now.Format(time.DateOnly)}
	for i, line := range c.Lines {
		m, found, err := care.FindMedicine(r, line.Medicine)
		if err != nil {
			return nil, err
		}
		if !found || !m.Usable(r.Now()) {
			h.say(care.Forbidden, "medicine-out", "这种药不在药品目录里，或已停用，请换一种", i)
			continue
		}
		d := h.drug(&m, line.Medicine, i)
		d.dosage = line
		h.drugs = append(h.drugs, d)
	}
	if err := h.taken(r); err != nil {
		return nil, err
	}
	if err := h.allergies(r); err != nil {
		return nil, err
	}
	for i := range h.drugs {
		d := &h.drugs[i]
		if d.line >= 0 {
			h.kept(d)
			h.rules(d)
			h.dose(d)
			h.who(d)
		}
		if names := h.unclassified(d); len(names) > 0 {
			h.unchecked("ingredient-unchecked", "缺少成分“%s”的资料，过敏、相互作用和禁忌未能完整核对", d, strings.Join(names, "、"))
		}
		for j := range h.drugs[:i] {
			h.together(&h.drugs[j], d)
		}
	}
	slices.SortStableFunc(h.found, func(a, b care.Finding) int {
		return cmp.Or(cmp.Compare(b.Grade, a.Grade), slices.Compare(a.Lines, b.Lines), cmp.Compare(a.Code, b.Code))
	})
	return h.found, nil
}

// taken adds what they take already, as the course says and as their own plans do. What is written again is no second medicine.
func (h *hearing) taken(r protocol.Reader) error {
	taking := slices.Clone(h.Taking)
	if h.Person != "" {
		now, err := care.Takes(care.Unmasked(r), h.Person)
		if err != nil {
			return err
		}
		for i := range now {
			taking = append(taking, now[i].Value.Medicine)
		}
	}
	for _, id := range taking {
		if slices.ContainsFunc(h.drugs, func(d drug) bool { return d.id == id }) {
			continue
		}
		m, found, err := care.FindMedicine(r, id)
		if err != nil {
			return err
		}
		if found {
			h.drugs = append(h.drugs, h.drug(&m, id, -1))
		} else {
			h.unchecked("taking-unchecked", "有一种正在用的药不在本机的药品目录里，相互作用未核对", nil)
		}
	}
	return nil
}

// report adds a finding about some drugs. Of findings with one code about the same drugs, the gravest stays.
func (h *hearing) report(f care.Finding, about ...*drug) {
	for _, d := range about {
		switch {
		case d == nil:
		case d.line >= 0:
			f.Lines = append(f.Lines, d.line)
		default:
			f.With = append(f.With, d.id)
		}
	}
	i := slices.IndexFunc(h.found, func(g care.Finding) bool {
		return g.Code == f.Code && slices.Equal(g.Lines, f.Lines) && slices.Equal(g.With, f.With)
	})
	if i < 0 {
		h.found = append(h.found, f)
	} else if f.Grade > h.found[i].Grade {
		h.found[i] = f
	}
}

func (h *hearing) say(grade care.Grade, code protocol.Code, words string, line int, args ...any) {
	h.report(care.Finding{Code: code, Grade: grade, Lines: []int{line}, Words: words, Args: args})
}

// unchecked reports a check that could not be made, for one drug or, if d is nil, for the whole course.
func (h *hearing) unchecked(code protocol.Code, words string, d *drug, args ...any) {
	h.report(care.Finding{Code: code, Grade: care.Mentioned, Unchecked: true, Words: words, Args: args}, d)
}

// who applies the rules about one drug: pregnancy, breastfeeding, age and frequency.
func (h *hearing) who(d *drug) {
	if h.exempt(d) {
		return
	}
	often, _ := care.FrequencyOf(d.dosage.Often)
	for i := range h.aid.rules {
		switch r := &h.aid.rules[i]; {
		case !d.fits(r.one):
		case r.what == "pregnant" && h.Pregnant, r.what == "nursing" && h.Nursing,
			r.what == "under" && h.months >= 0 && h.months < r.months, r.what == "over" && h.months >= r.months,
			r.what == "weekly" && often.Times*7 > often.Days:
			h.say(r.grade, r.code, r.words, d.line)
		case (r.what == "pregnant" || r.what == "nursing") && h.PregnancyUnknown:
			h.unchecked("pregnancy-unchecked", "这种药孕期或哺乳期禁用或慎用，但还不知道是否怀孕或哺乳，请询问", d)
		}
	}
	ruled := slices.ContainsFunc(h.found, func(f care.Finding) bool {
		return (f.Code == "pregnancy" || f.Code == "nursing") && slices.Contains(f.Lines, d.line)
	})
	if (h.Pregnant || h.Nursing) && !ruled {
		h.unchecked("pregnancy-no-rule", "没有这种药在孕期或哺乳期的资料，请查说明书", d)
	}
}

// together checks two drugs, of which the second may be a current medicine.
func (h *hearing) together(a, b *drug) {
	if a.line < 0 && b.line < 0 || h.exempt(a) || h.exempt(b) {
		return
	}
	// A shared substance is reported once, as a duplicate. The other ingredients of a compound still interact.
	onlyA, onlyB := without(a.substances, b.substances), without(b.substances, a.substances)
	for _, s := range without(a.substances, onlyA) {
		if !s.IsGroup() && !h.sets["@diluent"].Contains(s) {
			h.report(care.Finding{
				Code: "ingredient-twice", Grade: care.Reasoned, Words: "两种药里都有%s，合在一起会过量", Args: []any{h.Name(s.Code)},
			}, a, b)
		}
	}
	for i := range h.aid.rules {
		r := &h.aid.rules[i]
		other := r.other
		if r.what == "same" {
			other = r.one
		}
		if r.one.Contains(onlyA...) && other.Contains(onlyB...) || r.one.Contains(onlyB...) && other.Contains(onlyA...) {
			h.report(care.Finding{Code: r.code, Grade: r.grade, Words: r.words}, a, b)
		}
	}
}

// without removes the substances of b from a. A shared ATC group is not a shared substance.
func without(a, b []clinical.Substance) []clinical.Substance {
	return slices.DeleteFunc(slices.Clone(a), func(s clinical.Substance) bool {
		return !s.IsGroup() && slices.ContainsFunc(b, func(t clinical.Substance) bool { return t.Code == s.Code })
	})
}
