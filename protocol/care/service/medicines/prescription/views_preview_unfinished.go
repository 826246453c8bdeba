package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// undosedLines are the chosen medicines whose dose is yet to be typed, as a child's always is. Age, allergies and
// interactions can be checked without it.
func (o *Order) undosedLines(r protocol.Reader) (out []chart.PrescriptionLine, _ error) {
	rows := o.entries()
	entries := rows[:]
	for _, b := range o.bags() {
		for _, l := range b.lines() {
			dosage := chart.Dosage{Medicine: care.ID(l.Medicine), Dose: l.Dose, Route: routeCode(b.Route), Days: b.Days}
			entries = append(entries, Entry{Dosage: dosage, DoseText: l.DoseText, Rate: b.Rate})
		}
	}
	for _, e := range entries {
		if e.Medicine == "" || e.Dose != "" || e.DoseText != "" {
			continue
		}
		id, err := forms.MedicineNamed(r, string(e.Medicine))
		if care.IsRefusal(err) { // saving reports it
			continue
		}
		if err != nil {
			return nil, err
		}
		m, _, err := chart.FindMedicine(r, id)
		if err != nil {
			return nil, err
		}
		line := rx.NewLine(&m, chart.Dosage{Medicine: id, Route: e.Route, Days: e.Days})
		line.Rate = e.Rate
		out = append(out, line)
	}
	return out, nil
}

// assumeRates keeps a drip whose rate is yet to be typed from being checked as a push. Saving asks for the rate.
func (in *previewInput) assumeRates() {
	for _, b := range []*Bag{&in.Order.Bag1, &in.Order.Bag2, &in.Order.Bag3} {
		if b.Route == rx.RouteDrip && b.Rate == 0 {
			b.Rate = rx.AnyRate
		}
	}
}
