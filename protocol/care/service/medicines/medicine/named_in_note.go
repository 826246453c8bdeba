package medicine

import (
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/clinical"
)

// applyRulesToNote quotes each sentence of the visit's note that would raise a serious alert if it were a diagnosis or a
// measured vital sign. Prose cannot be read reliably, so the finding neither asks nor stops.
func (h *hearing) applyRulesToNote() {
	ends := func(r rune) bool { return strings.ContainsRune("。；;！!\r\n", r) }
	for sentence := range strings.FieldsFuncSeq(h.Note.Text, ends) {
		assumed := *h
		assumed.diseases, assumed.found = maps.Clone(h.diseases), nil
		for _, m := range prose.Diseases("", sentence) {
			_, known := h.diseases[m.Code]
			if over := m.Days > 0 && m.Past; !known && !over {
				assumed.diseases[m.Code] = h.Note.Source
			}
		}
		for _, disease := range h.criticalVitalsIn(sentence) {
			if _, known := h.diseases[disease]; !known {
				assumed.diseases[disease] = h.Note.Source
			}
		}
		if len(assumed.diseases) == len(h.diseases) {
			continue
		}
		assumed.applyRules()
		for _, f := range assumed.found {
			h.quote(f, strings.TrimSpace(sentence))
		}
	}
}

// criticalVitalsIn lists the diseases that a sentence's critical vital signs count as.
func (h *hearing) criticalVitalsIn(sentence string) (diseases []string) {
	patient := h.gradedPatient()
	stated := prose.Vitals(sentence)
	for _, c := range h.criticalValues {
		vital := clinical.Vital(c.key)
		critical := func(q clinical.Quantity) bool { return clinical.AssessVital(vital, q, patient).Assessment == c.grade }
		if slices.ContainsFunc(stated[vital], critical) {
			diseases = append(diseases, c.disease)
		}
	}
	return diseases
}

// quote leaves out what a line has been told already.
func (h *hearing) quote(f chart.Finding, sentence string) {
	told := func(g chart.Finding) bool {
		sameRule := g.Code == f.Code && g.Grade >= f.Grade
		return slices.Equal(g.Lines, f.Lines) && (sameRule || g.Quote != "" && (g.Quote == sentence || g.Words == f.Words))
	}
	if f.Grade == chart.GradeNeedsReason && !slices.ContainsFunc(h.found, told) {
		f.Code, f.Grade, f.Quote = "named-in-note", chart.GradeInfo, sentence
		h.found = append(h.found, f)
	}
}
