package medicine

import (
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// withOtherSamples adds to the verdict of the latest result what a note proposes, and a second sample of that day.
// They can make a term hold or leave it unchecked, and never clear it. A low eGFR counts however old it is.
func (h *hearing) withOtherSamples(t *term, v verdict) verdict {
	_, days, missing := h.result(t.kind)
	lasting := t.kind == "egfr" && strings.HasPrefix(t.op, "<")
	for _, s := range h.Facts.Summary.Samples(t.kind) {
		recent := !s.At.Before(h.now.AddDate(0, 0, -days))
		beyondLimit := s.Holds() && t.compare(s.Sample.Value)
		switch {
		case v.holds == clinical.Yes:
		case beyondLimit && (recent || lasting):
			v.holds, v.basis = clinical.Yes, []care.FactSource{chart.StatementSource(s)}
			if s.Held {
				v.results = append(v.results, s)
			}
		case !s.Holds() && recent && v.holds == clinical.No:
			missing.words = "病历提到与这种药有关的检验，但数值或单位有疑问，禁忌未核对，请核实"
			if s.Held {
				missing.words = "有一份待核实的检验与这种药有关，但数值或单位无法识别，禁忌未核对"
			}
			missing.basis = []care.FactSource{chart.StatementSource(s)}
			v = verdict{gaps: []gap{missing}}
		}
	}
	return v
}
