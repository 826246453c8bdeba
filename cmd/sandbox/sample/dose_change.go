package sample

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

// planDoseChange adds a visit of today that halves a dose without a prescription.
func (h *history) planDoseChange() {
	patients := h.others(func(p *resident) bool { return p.hypertension })
	p := patients[len(patients)/2]
	h.at(h.end.Add(-3*time.Second), func() {
		var handle string
		h.view(p.home.site, func(r protocol.Reader) error {
			s, err := chart.SummaryOf(r, p.ID)
			for _, e := range s.Medicines {
				if e.Order.Medicine == amlodipine.id {
					handle = e.Handle()
				}
			}
			return err
		})
		halved := form{"doseText": "半片", "often": "qd", "why": "脚踝水肿"}
		note := h.do(p.home.site, p.home.doctor, "record.write", form{
			"person":    p.ID,
			"complaint": "脚踝水肿1周",
			"illness":   "规律服药，傍晚脚踝发胀，晨起减轻。",
			"allergies": p.allergies,
			"findings":  "双踝轻度水肿，心肺听诊未见异常。",
			"diagnosis": "原发性高血压",
			"code":      "I10",
			"plan":      "降压药减半，家里有药，不用另开。",
			"rx":        form{"adjust": []string{handle}, "use": form{handle: halved}},
		})
		h.sign(p.home.site, p.home.doctor, signed{chart.KindVisitNote, note, "author"})
		h.checkout(p, note)
	})
}
