package prescription

import (
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// lineCounts gives how many of a prescription's lines were written, have ended, and are still dispensed after returns.
// The cells are empty if the prescription is not there.
func lineCounts(r protocol.Reader, id care.ID) ([]string, error) {
	_, lines, err := rx.ReadLines(care.Unmasked(r), id)
	if _, absent := protocol.AsRefusal(err); absent {
		return make([]string, 3), nil
	}
	ended, dispensed := 0, 0
	for i := range lines {
		if lines[i].State == status.LineStopped || lines[i].State == status.LineCancelled {
			ended++
		}
		if lines[i].Net.Value > 0 {
			dispensed++
		}
	}
	return []string{strconv.Itoa(len(lines)), strconv.Itoa(ended), strconv.Itoa(dispensed)}, err
}

// usedRows has a row for each line of a hand-out of which anything is left after returns.
func usedRows(r protocol.Reader, id care.ID, h *medicationdispense.Handout) (rows [][]string, _ error) {
	lines, err := rx.ReadHandout(r, id, h)
	if err != nil {
		return nil, err
	}
	for _, l := range lines {
		if l.Net.Value <= 0 {
			continue
		}
		m, _, err := chart.FindMedicine(r, l.Medicine) // today's name, so that a renamed medicine stays one row
		if err != nil {
			return nil, err
		}
		packs := strconv.FormatFloat(float64(l.Net.Pieces)/float64(l.PerPack), 'f', -1, 64)
		rows = append(rows, []string{
			string(l.Medicine), m.Generic, m.Strength, "1", packs, rx.ProductOf(&l.PrescriptionLine).Unit, strconv.Itoa(l.Net.Pieces), l.Piece,
		})
	}
	return rows, nil
}
