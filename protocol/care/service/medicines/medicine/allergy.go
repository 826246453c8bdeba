package medicine

import (
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
)

// allergies checks every line against all allergens at once, so that no entry can hide another.
func (h *hearing) allergies(r protocol.Reader) error {
	var own clinical.ProductNames
	for i := range h.drugs {
		h.drugs[i].addNames(&own)
	}
	// The whole catalogue is read only for a history that is not understood without it.
	catalogue := sync.OnceValues(func() (*clinical.ProductNames, error) { return h.catalogueNames(r) })
	allergens := slices.Clone(h.Allergens)
	var severe []string
	for _, a := range h.Facts.Allergies {
		severe = append(severe, strings.Fields(a.Severe)...)
	}
	for _, text := range h.Allergies {
		history := prose.AllergensAmong(text, &own)
		if history.Unread {
			names, err := catalogue()
			if err != nil {
				return err
			}
			history = prose.AllergensAmong(text, names)
		}
		allergens, severe = append(allergens, history.Allergens...), append(severe, history.Severe...)
		if history.Unread {
			h.unchecked("allergy-unchecked", "过敏史中有系统不能识别的内容，未能核对，请对照过敏史逐条确认", nil)
		}
	}
	suspicions := h.suspicions()
	h.askAboutUnnamed(suspicions)
	for i := range h.drugs {
		d := &h.drugs[i]
		if d.line < 0 {
			continue
		}
		all := slices.Concat(allergens, severe)
		if names := h.allergenNames(all, d, clinical.AllergyDirect); names != "" {
			h.sayAllergy(chart.GradeNeedsReason, "allergy", "病历上写着对这种药或同类药过敏：%s", d, names)
		} else if names := h.allergenNames(severe, d, clinical.AllergyRelated); names != "" {
			h.sayAllergy(chart.GradeNeedsReason, "allergy-near", "对相近的药（%s）有过休克等严重过敏反应，交叉过敏可能致命，应换用其他类别", d, names)
		} else if names := h.allergenNames(all, d, clinical.AllergyRelated); names != "" {
			h.sayAllergy(chart.GradeInfo, "allergy-near", "病历上写着对相近的药（%s）过敏，少数人两种都过敏，请先问清楚", d, names)
		}
		if h.MatchAllergy(all, d.substances) != clinical.AllergyDirect {
			h.askAboutLine(suspicions, d)
			h.askAboutHerbs(all, d)
		}
	}
	return nil
}

// askAboutHerbs has a person compare an allergy to a herb with the insert of a patent medicine, whose formula the tables
// hold in part or not at all. The reason that a serious alert needs is their confirmation.
func (h *hearing) askAboutHerbs(allergens []string, d *drug) {
	herbal := func(code string) bool {
		s := h.Substance(code)
		return isHerb(s) && !s.IsGroup() || h.IsPatent(code)
	}
	knownPatent := func(s clinical.Substance) bool { return h.IsPatent(s.Code) }
	patent := !d.Herb() && strings.Contains(d.Approval, "Z") || slices.ContainsFunc(d.substances, knownPatent)
	allergic := slices.ContainsFunc(allergens, herbal) || slices.ContainsFunc(h.Allergies, prose.NamesHerbalAllergy)
	if patent && allergic && !h.unprescribed {
		h.say(chart.GradeNeedsReason, "formula-unchecked", "患者有中药过敏史，这种中成药的成分系统不全知道，须对照说明书核对", d.line)
	}
}

// sayAllergy names the reports on which an alert rests, unless a clinician has confirmed one of its allergies.
func (h *hearing) sayAllergy(grade chart.Grade, code protocol.Code, words string, d *drug, names string) {
	f := chart.Finding{Code: code, Grade: grade, Words: words, Args: []any{names}}
	match := clinical.AllergyRelated
	if code == "allergy" {
		match = clinical.AllergyDirect
	}
	for _, e := range h.Facts.Summary.Allergies {
		if h.MatchAllergy(strings.Fields(e.Code), d.substances) != match {
			continue
		}
		if !e.Reported() {
			f.Statements = nil
			break
		}
		if !e.Protected {
			f.Statements = append(f.Statements, &e.Statement)
		}
	}
	h.report(f, d)
}

// allergenNames lists the allergens that match a drug in the given way.
func (h *hearing) allergenNames(allergens []string, d *drug, match clinical.AllergyMatch) string {
	var names []string
	for _, code := range allergens {
		if h.MatchAllergy([]string{code}, d.substances) == match {
			names = append(names, h.Name(code))
		}
	}
	sorting.Sort(names)
	return strings.Join(slices.Compact(names), "、")
}

// catalogueNames includes withdrawn medicines: an allergy outlasts a product.
func (a *aid) catalogueNames(r protocol.Reader) (*clinical.ProductNames, error) {
	var names clinical.ProductNames
	all, err := care.All(r, chart.MedicineKind, chart.AllMedicines)
	for i := range all {
		d := a.drug(&all[i].Value, all[i].Ref.ID, -1)
		d.addNames(&names)
	}
	return &names, err
}

func (d *drug) addNames(names *clinical.ProductNames) {
	names.Add(d.Generic, d.substances)
	names.Add(d.Trade, d.substances)
	for i, s := range d.substances {
		if len(s.Names) == 0 {
			names.Add(s.Code, d.substances[i:i+1])
		} else if isHerb(s) {
			for _, name := range s.Names {
				names.Add(name, d.substances[i:i+1])
			}
		}
	}
	if len(d.Ingredients) == 1 && len(references().Lookup(d.Ingredients[0])) == 0 { // identified by its ATC code
		names.Add(d.Ingredients[0], d.substances)
	}
}
