package sample

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// holdLateReading leaves the first station's doctor a blood pressure that arrived 25 minutes late, in a resident's turn.
func (h *history) holdLateReading() {
	p := h.residents[0]
	turn := h.do(p.home.site, p.Actor, "exam.start", vitalsigns.Start{Person: p.ID, What: observation.Pressure})
	h.do(p.home.site, care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
		Device:     "bp-01",
		Terminal:   p.Terminal,
		DeviceTime: h.now.Add(-25 * time.Minute),
		OffsetMS:   new(int64),
		Readings: []vitalsigns.Reading{
			{Code: "8480-6", Value: "146", Unit: "mm[Hg]"},
			{Code: "8462-4", Value: "88", Unit: "mm[Hg]"},
		},
	})
	h.do(p.home.site, p.Actor, "exam.stop", vitalsigns.Stop{Session: turn})
	h.sync(p.home)
}
