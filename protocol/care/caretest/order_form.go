package caretest

import (
	"maps"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// MedicineLabel is the longest text by which the order form names a medicine. It holds the ID, so it also finds a seeded
// entry that has no search keys.
func (s *Site) MedicineLabel(id care.ID) (label string) {
	s.world.t.Helper()
	s.Look(func(r protocol.Reader) error {
		m, _, err := chart.FindMedicine(r, id)
		label = m.Generic + " " + m.Strength + " [" + m.Unit + "] #" + string(id)
		return err
	})
	return label
}

// Row is a row of the order form.
func (s *Site) Row(d chart.Dosage) map[string]any {
	s.world.t.Helper()
	row := map[string]any{"medicine": s.MedicineLabel(d.Medicine), "dose": d.Dose, "route": d.Route, "often": d.Often, "days": d.Days}
	if d.DoseMin != "" {
		row["doseText"] = string(d.DoseMin + "-" + d.Dose)
		delete(row, "dose")
	}
	return row
}

// NewOrder is the input of prescription.compose for a new prescription. The patient is present and was asked about
// allergies; fields add to those terms or replace them.
func NewOrder(note care.ID, fields map[string]any, rows ...map[string]any) map[string]any {
	order := map[string]any{"where": "here", "asked": true, "valid": 1}
	maps.Copy(order, fields)
	for i, row := range rows {
		order[strconv.Itoa(i+1)] = row
	}
	return map[string]any{"note": note, "rx": order}
}

// ChangedOrder is the input of prescription.compose that replaces a saved prescription's lines and terms.
func (s *Site) ChangedOrder(id care.ID, fields map[string]any, rows ...map[string]any) (in map[string]any) {
	s.world.t.Helper()
	s.Look(func(r protocol.Reader) error {
		p, rec, err := care.Read(r, chart.PrescriptionKind, id)
		if err != nil {
			return err
		}
		in = NewOrder(p.Note, fields, rows...)
		in["prescription"], in["revision"] = id, rec.Head().String()
		return nil
	})
	return in
}

// ReturnForm is the input of prescription.return, for the revision that this site shows.
func (s *Site) ReturnForm(id care.ID, why string) map[string]any {
	s.world.t.Helper()
	return map[string]any{"prescription": id, "revision": s.ChangedOrder(id, nil)["revision"], "why": why}
}

// Daily is a dosage by mouth, once a day.
func Daily(medicine care.ID, dose protocol.Decimal, days int) chart.Dosage {
	return chart.Dosage{Medicine: medicine, Dose: dose, Route: "1", Often: "qd", Days: days}
}
