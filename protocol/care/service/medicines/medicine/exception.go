package medicine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// minLongTermDays is the length from which an earlier supply shows a long-term treatment.
const minLongTermDays = 14

// exceptionTerms serve the built-in exceptions alone. A county's rule cannot use them.
var exceptionTerms = []string{"refill", "pieces"}

// exceptionRow reads a row of exceptions.txt, which has a rule's cells but may name several rules.
func (ref *reference) exceptionRow(f []string) error {
	row, err := ref.readRule(f, ref.exceptionRows)
	ref.exceptionRows = append(ref.exceptionRows, row)
	return err
}

// builtinExceptions is keyed by the whole row, so a rule that a county has changed in any cell has none.
var builtinExceptions = sync.OnceValue(func() map[Rule][]rule {
	ref, out := references(), map[Rule][]rule{}
	for _, row := range ref.exceptionRows {
		for id := range strings.FieldsSeq(row.ID) {
			at := indexOfRule(ref.builtin, id)
			if at < 0 {
				panic("exceptions.txt: no rule " + id)
			}
			target, own := ref.builtin[at], row
			own.ID, own.Message = id, cmp.Or(row.Message, target.Message)
			e, fault := ref.compileRule(own)
			if fault != nil {
				panic(fmt.Sprintf("exceptions.txt: %s: %+v", id, fault))
			}
			out[target] = append(out[target], e)
		}
	}
	return out
})

// exception finds the first of a rule's exceptions that is known to hold for the drugs that raised it, or nil.
func (h *hearing) exception(r *rule, picked []pick) *rule {
	newOrChanged := func(p pick) bool { return !h.isRefill(p.drug) }
	for _, e := range h.exceptions[r.Rule] {
		if e.when.has("refill") && slices.ContainsFunc(picked, newOrChanged) {
			continue
		}
		for at, p := range picked {
			others := slices.Delete(slices.Clone(picked), at, at+1)
			lacks := func(set *drugSet) bool { return !slices.ContainsFunc(others, set.hasPick) }
			if !e.sets[0].hasPick(p) || slices.ContainsFunc(e.sets[1:], lacks) {
				continue
			}
			if p.measurable(&e) && h.dosageKnown(e.when, p.drug) && h.evaluate(e.when, p.drug).holds == clinical.Yes {
				return &e
			}
		}
	}
	return nil
}

// hasPick keeps an exception for one ingredient of a compound from excusing another.
func (s *drugSet) hasPick(p pick) bool {
	if p.substance == "" {
		return s.covers(p.drug)
	}
	return s.hasProduct(p.drug) || slices.Contains(s.selects(p.drug), p.substance)
}

// dosageKnown reports whether the route, dose and duration that a condition tests are known. The days of a current
// or long-term medicine are those of one supply, and not of the treatment.
func (h *hearing) dosageKnown(c condition, d *drug) bool {
	dose, _ := d.dosage.Dose.Float()
	routeKnown := d.dosage.Route != "" || len(d.Routes) == 1
	durationKnown := d.line >= 0 && d.dosage.Days > 0 && len(h.longTermSupplies(d)) == 0
	return (routeKnown || !c.has("route")) &&
		(dose > 0 || !c.has("dose", "day", "course", "pieces")) &&
		(durationKnown || !c.has("days", "doses", "course"))
}

func (h *hearing) longTermSupplies(d *drug) []chart.Dosage {
	other := func(e chart.Dosage) bool { return e.Medicine != d.id || e.Days < minLongTermDays }
	return slices.DeleteFunc(slices.Clone(h.established), other)
}

// isRefill reports whether the patient has had a drug long term, is still on it and, for a line, last had it on its
// route and at no lower dose.
func (h *hearing) isRefill(d *drug) bool {
	dose, _ := d.dosage.Dose.Float()
	return len(h.longTermSupplies(d)) > 0 && slices.ContainsFunc(h.Facts.Continuing, func(e chart.Dosage) bool {
		was, _ := e.Dose.Float()
		notRaised := e.Route == d.dosage.Route && e.Often == d.dosage.Often && dose > 0 && dose <= was
		return e.Medicine == d.id && (d.line < 0 || notRaised)
	})
}

// exceptionsText lists a rule's exceptions in Chinese, each after a separator.
func (a *aid) exceptionsText(r *rule) (text string) {
	for _, e := range a.exceptions[r.Rule] {
		when := strings.TrimSpace(a.drugsText(&e) + " " + a.conditionText(&e))
		text += strings.Replace(a.phraseOf("exception-"+e.Grade), "#", when, 1)
	}
	return text
}
