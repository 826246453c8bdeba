package sample

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// planResults gives a patient of the first station a result from paper, one that a note proposes, and two rechecks.
func (h *history) planResults() {
	s := h.stations[0]
	patients := h.others(func(p *resident) bool { return p.home == s && p.hypertension })
	p := patients[len(patients)-1]
	h.at(h.daysAgo(7, 10), func() {
		h.do(s.site, s.doctor, "report.transcribe", form{
			"person":     p.ID,
			"day":        h.now.In(care.Zone).AddDate(0, 0, -3).Format(time.DateOnly),
			"creatinine": form{"value": "76", "unit": "µmol/L", "range": "41-97"},
		})
		note := h.do(s.site, s.doctor, "record.write", form{
			"person":    p.ID,
			"complaint": "带外院化验单复诊",
			"illness":   "规律服药，无不适。",
			"allergies": p.allergies,
			"findings":  "心肺未见异常。",
			"results":   "ALT 58 U/L",
			"diagnosis": "原发性高血压",
			"code":      "I10",
			"plan":      "继续服药，不要饮酒。",
			"recheck":   form{"after": "1m", "what": "肝功能"},
		})
		h.sign(s.site, s.doctor, signed{chart.KindVisitNote, note, "author"})
		h.do(s.site, s.doctor, "recheck.add", form{"person": p.ID, "recheck": form{"after": "1w", "what": "血压、血钾"}})
		h.sync(s)
	})
}
