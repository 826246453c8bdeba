package medicationlist

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
)

// standingAlerts is the usealert.Standing. It shows a viewer what the summary's page does.
func (k checker) standingAlerts(l *care.Look, person care.ID, s *summary.Summary) (out []usealert.Shown, _ error) {
	alerts, err := k.currentAlerts(l, l.Roster(), person, s)
	if err != nil {
		return nil, err
	}
	for _, a := range alerts {
		_, visible, err := a.prompt(l, person, s, "")
		if err != nil {
			return nil, err
		}
		shown := usealert.Shown{Accepted: a.accepted}
		if visible {
			shown.Finding, shown.Orders = a.Finding, a.orders
		}
		out = append(out, shown)
	}
	return out, nil
}
