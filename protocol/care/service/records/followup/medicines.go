package followup

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// maxReportAge is in days. An older visit that is entered from paper does not say what the patient takes now.
const maxReportAge = 180

// noMedicine is what doctors write in a row to say that there is none.
//
//go:embed no_medicine.txt
var noMedicine string

// reportMedicines states the drugs of a patient's latest visit as their own account, so that the checks count them. A
// report has no dose, since a row's is free text, and replaces no order.
func reportMedicines(d *care.Deed, id care.ID, v *Visit) error {
	p := patient{id: v.Person, today: dayOf(d.Now())}
	if len(v.Drugs) == 0 || addDays(v.Date, maxReportAge) < p.today {
		return nil
	}
	if err := p.loadVisits(d); err != nil {
		return err
	}
	if slices.ContainsFunc(p.visits, func(f care.Found[Visit]) bool { return f.Value.Date > v.Date }) {
		return nil
	}
	s, err := chart.SummaryOf(d, v.Person, summary.Medicine)
	if err != nil {
		return err
	}
	entries := s.Entries()
	for _, drug := range v.Drugs {
		use, err := chart.MedicineUse(d, &chart.MedicationStatement{Person: v.Person, Name: drug.withoutStrength()})
		if err != nil {
			return err
		}
		decided := func(e summary.Entry) bool {
			current := e.Holds() || dayOf(e.At) > v.Date
			return current && !e.Reported() && (e.Key == use.Key || drug.names(&e))
		}
		if slices.Contains(strings.Fields(noMedicine), drug.Name) || slices.ContainsFunc(entries, decided) {
			continue
		}
		use.Reporter, use.Source = summary.ByResident, VisitKind.Ref(id)
		if _, err := chart.RecordStatement(d, use); err != nil {
			return err
		}
	}
	return nil
}

// withoutStrength is a row's first word, unless its other words name an ingredient or the first one names none.
func (d Drug) withoutStrength() string {
	first, _, _ := strings.Cut(d.Name, " ")
	ingredients := clinical.Drugs().Lookup(first)
	if len(ingredients) == 0 || len(clinical.Drugs().Lookup(d.Name)) > len(ingredients) {
		return d.Name
	}
	return first
}

// withdrawMedicines takes back the reports of a voided visit.
func withdrawMedicines(d *care.Deed, id care.ID, v *Visit) error {
	found, err := care.All(care.Unmasked(d), chart.StatementKind, chart.StatementsByPerson.For(v.Person).NewestFirst())
	if err != nil {
		return fmt.Errorf("find the medicines of a follow-up: %w", err)
	}
	for _, f := range found {
		s := f.Value
		if s.Source != VisitKind.Ref(id) || !s.Reported() {
			continue
		}
		s.ID = f.Ref.ID
		if _, err := chart.RecordStatement(d, s.Undo()); err != nil {
			return err
		}
	}
	return nil
}
