package counter

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// rateDays is a multiple of every frequency's period, and so long that rounding up to a whole piece does not matter.
const rateDays = 840

// surplusDays is for how long the pieces handed out of a line outlast its days. It is zero where the days say when to end: for a course,
// and for a few days at another dose.
func surplusDays(r protocol.Reader, person care.ID, l *chart.PrescriptionLine, handed int) (int, error) {
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: l.Dosage})
	if err != nil {
		return 0, err
	}
	if !use.Order.LongTerm || l.Course || l.AsNeeded || rx.GivenByStaff(l) {
		return 0, nil
	}
	m, _, err := chart.FindMedicine(r, l.Medicine)
	if err != nil {
		return 0, err
	}
	rate := l.Dosage
	rate.Days = rateDays
	pieces := quote.CoursePieces(&m, &rate)
	if pieces == 0 {
		return 0, nil
	}
	s, err := chart.SummaryOf(r, person, summary.Medicine)
	if err != nil {
		return 0, err
	}
	if e, _ := s.Find(summary.Medicine, use.Key); e.Holds() && !e.Order.Equal(use.Order) && l.Days < rx.SettledDays {
		return 0, nil
	}
	return max(handed*rateDays/pieces-l.Days, 0), nil
}

// piecesHanded counts those of a hand-out's nth line.
func piecesHanded(h *medicationdispense.Handout, n, perPack int) int {
	for _, split := range h.Split {
		if split.Line == n {
			return (h.Lines[n].Packs-1)*split.PerPack + split.Pieces
		}
	}
	return h.Lines[n].Packs * perPack
}
