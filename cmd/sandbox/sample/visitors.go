package sample

import (
	"time"

	"xiangyi/protocol/care"
)

// planVisitors has the second village register a visitor from the first, and its doctor cover the first next week.
func (h *history) planVisitors() {
	if len(h.stations) < 2 {
		return
	}
	home, host := h.stations[0], h.stations[1]
	visitor := h.others(func(p *resident) bool { return p.home == home })[0]
	h.at(h.end.Add(-3*time.Second), func() {
		p := read[care.Person](h, home.site, care.KindResident, visitor.ID)
		h.do(host.site, host.doctor, "identity.register", form{"name": p.Name, "number": p.Document.Number})
		day := func(ahead int) string { return h.now.In(care.Zone).AddDate(0, 0, ahead).Format(time.DateOnly) }
		h.do(h.county.site, staff("supervisor"), "identity.grant-locum", form{
			"doctor": host.doctor.ID, "site": home.name, "from": day(7), "until": day(9),
		})
		h.sync(h.stations...)
	})
}
