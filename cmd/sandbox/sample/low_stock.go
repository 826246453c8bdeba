package sample

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// planLowStock has the first station sell three of its four packs of one medicine within a month.
func (h *history) planLowStock() {
	s := h.stations[0]
	patients := h.others(func(p *resident) bool { return p.home == s && !p.hypertension && !p.diabetes })
	c := clinicalCase{
		complaint: "牙龈肿痛2天",
		illness:   "近日吃辛辣食物较多，牙龈肿痛，大便干。",
		findings:  "牙龈红肿，无溢脓。",
		diagnosis: "急性龈炎",
		code:      "K05.0",
		plan:      "淡盐水漱口，饮食清淡。三天不见好请复诊。",
		drugs:     []drug{{dose: "4", frequency: "bid", days: 3}},
	}
	h.at(h.daysAgo(29, 9), func() {
		h.view(s.site, func(r protocol.Reader) error {
			found, err := chart.FindProduct(r, "三黄片", "", "")
			c.drugs[0].id = found.Ref.ID
			return err
		})
		lot := medicationdispense.Lot{Batch: batch, Expires: h.end.AddDate(1, 0, 0).Format(time.DateOnly), Packs: 4}
		h.do(s.site, s.doctor, "prescription.stock-in", prescription.StockIn{Place: care.ID(s.name), Medicine: c.drugs[0].id, Lot: lot})
	})
	for i, ago := range []int{26, 19, 12} {
		h.at(h.daysAgo(ago, 10), func() {
			p := patients[i]
			h.review(p, h.visit(p, c))
			h.checkout(p, p.lastNote)
		})
	}
	h.at(h.daysAgo(2, 15), func() { h.transferTo(s, "valsartan-80") })
}

// transferTo has a station order five packs, and leaves them from the county hospital in transit.
func (h *history) transferTo(s *station, medicine string) {
	h.do(s.site, s.doctor, "prescription.send-order", form{"supplier": "c1", "medicine": medicine, "packs": "5"})
	h.sync(s)
	lines := map[string]any{medicine: form{"packs": "5"}}
	h.do(h.county.site, pharmacist, "prescription.issue-transfer", map[string]any{"station": s.name, "lines": lines})
	h.sync(s)
}
