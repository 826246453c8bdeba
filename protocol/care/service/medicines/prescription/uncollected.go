package prescription

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/uncollected"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

var uncollectedMedicines = uncollected.Source{Of: func(r protocol.Reader, person care.ID) (out []uncollected.Medicine, _ error) {
	cases, err := safety.PendingCases(r, person, "")
	if err != nil {
		return nil, forms.UnlessRefusal(err) // a delegate may read the list, and no prescription
	}
	for i := range cases {
		lines, err := uncollectedLines(r, &cases[i])
		if err := forms.UnlessRefusal(err); err != nil {
			return nil, err
		}
		out = append(out, lines...)
	}
	return out, nil
}}

// uncollectedLines leaves out what a skin test, a stop or a change of dose has overruled.
func uncollectedLines(r protocol.Reader, c *rx.Case) (out []uncollected.Medicine, _ error) {
	locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID))
	if err != nil {
		return nil, err
	}
	if locked || !safety.AwaitsHandout(c) {
		return nil, nil
	}
	if c.Formula != nil {
		name, amount := rx.FormulaEntry(c.Lines)
		order := summary.Order{Amount: amount, Route: c.Lines[0].Route, Often: c.Lines[0].Often}
		return []uncollected.Medicine{{Title: name, Order: order, Approved: c.State == medicationrequest.Good}}, nil
	}
	holds, err := rx.ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	list, err := rx.ReadReconciliation(r, c)
	if err != nil {
		return nil, err
	}
	for i, changed := range list.Changed(care.Midnight(r)) {
		if l := &c.Lines[i]; !changed && holds[i] != rx.HoldPositive {
			title := strings.TrimSpace(l.Name + " " + l.Strength)
			out = append(out, uncollected.Medicine{Title: title, Order: list.Listed[i].Use.Order, Approved: c.State == medicationrequest.Good})
		}
	}
	return out, nil
}
