package sample

import (
	"time"

	"xiangyi/protocol/care"
)

// planLocum has the second village's doctor cover the first next week.
func (h *history) planLocum() {
	if len(h.stations) < 2 {
		return
	}
	home, host := h.stations[0], h.stations[1]
	h.at(h.end.Add(-3*time.Second), func() {
		day := func(ahead int) string { return h.now.In(care.Zone).AddDate(0, 0, ahead).Format(time.DateOnly) }
		h.do(h.county.site, staff("supervisor"), "identity.grant-locum", form{
			"doctor": host.doctor.ID, "site": home.name, "from": day(7), "until": day(9),
		})
		h.sync(h.stations...)
	})
}
