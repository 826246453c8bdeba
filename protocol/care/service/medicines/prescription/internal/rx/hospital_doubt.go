package rx

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
)

// HospitalDoubts gives each line its handover.Doubt. A prescription that was written after the hospital's document and
// awaits its hand-out has none: the summary does not hold its order yet.
func HospitalDoubts(r protocol.Reader, c *Case) ([]string, error) {
	s, err := chart.SummaryOf(r, c.Person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	doubts := make([]string, len(c.Lines))
	for i, l := range c.Lines {
		if l.Herb {
			continue
		}
		use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: l.Dosage, Name: l.Name})
		if err != nil {
			return nil, err
		}
		e, _ := s.Find(summary.Medicine, use.Key)
		if !e.InDoubt() {
			continue
		}
		if c.State == medicationrequest.Handed || !c.At.After(cmp.Or(e.ReportedStop, e.Questioned).At) {
			doubts[i] = handover.Doubt(&e)
		}
	}
	return doubts, nil
}
