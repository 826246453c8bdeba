package sample

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
)

const (
	waitingRefills = 2               // unchanged ones, which the pharmacist finds in the list for review
	refillDaysAgo  = chronicDays - 4 // the visit before, whose supply ends this week
)

func (h *history) refillPatients() []*resident {
	patients := h.others(func(p *resident) bool { return p.hypertension && !p.diabetes })
	return patients[len(patients)-waitingRefills:]
}

func (h *history) planRefills() {
	for _, p := range h.refillPatients() {
		h.at(h.end.Add(-2*time.Second), func() { h.refill(p) })
	}
}

// refill ticks the long-term medicine on the order form, as a doctor does.
func (h *history) refill(p *resident) {
	keys := h.renewable(p)
	note := h.writeNote(p, chronicCase(p))
	rx := h.compose(p, form{"renew": keys})
	h.sign(p.home.site, p.home.doctor, note, signed{chart.KindPrescription, rx, prescription.AsPrescriber})
	h.sync(p.home)
}

func (h *history) renewable(p *resident) (keys []string) {
	q := care.Request{Actor: p.home.doctor, Name: "visit.renew"}
	if h.err == nil {
		q.Input, h.err = protocol.Encode(care.AboutPerson{Person: p.ID})
	}
	var page any
	if h.err == nil {
		page, h.err = p.home.engine.Show(h.ctx, q)
	}
	if h.err != nil {
		return nil
	}
	for _, line := range page.(visit.Page).Orders.(*prescription.OrderForm).Renew {
		if line.Medicine == amlodipine.id {
			return []string{line.Key}
		}
	}
	return nil
}
