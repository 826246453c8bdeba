package medicine

import (
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
)

// applyRulesToNote quotes each sentence of the visit's note that would raise a serious alert if it were a diagnosis. Prose
// cannot be read reliably, so the finding neither asks nor stops.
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
		if len(assumed.diseases) == len(h.diseases) {
			continue
		}
		assumed.applyRules()
		for _, f := range assumed.found {
			h.quote(f, strings.TrimSpace(sentence))
		}
	}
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
