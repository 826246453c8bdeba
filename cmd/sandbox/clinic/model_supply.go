package clinic

import (
	"slices"
	"time"
)

// suppliedUntil is the first day without a medicine if a patient's supplies add up, as those of a long-term one do. It
// is empty for a medicine that is not long-term.
func (r *run) suppliedUntil(p *patient, medicine string) string {
	type supply struct {
		at   time.Time
		days int
	}
	var supplies []supply
	for _, v := range r.visits {
		for _, rx := range v.prescriptions {
			first := slices.IndexFunc(v.sales, func(s *sale) bool { return s.rx == rx && !s.undone })
			for _, line := range rx.lines {
				if v.patient == p && line.id == medicine && v.kept(rx, medicine) > 0 && !v.discontinued(rx, medicine) {
					supplies = append(supplies, supply{v.sales[first].at, line.days})
				}
			}
		}
	}
	if !slices.ContainsFunc(supplies, func(s supply) bool { return s.days >= longTermDays }) {
		return ""
	}
	slices.SortStableFunc(supplies, func(a, b supply) int { return a.at.Compare(b.at) })
	var end time.Time
	for _, s := range supplies {
		if s.at.After(end) {
			end = s.at
		}
		end = end.AddDate(0, 0, s.days)
	}
	return end.Format(time.DateOnly)
}
