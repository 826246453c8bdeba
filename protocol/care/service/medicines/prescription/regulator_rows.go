package prescription

import (
	"strconv"

	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// lineCounts gives how many of a prescription's lines were written, have ended, and are still dispensed after returns.
func lineCounts(lines []LineReading) []string {
	ended, dispensed := 0, 0
	for i := range lines {
		if lines[i].State == status.LineStopped || lines[i].State == status.LineCancelled {
			ended++
		}
		if lines[i].Net.Value > 0 {
			dispensed++
		}
	}
	return []string{strconv.Itoa(len(lines)), strconv.Itoa(ended), strconv.Itoa(dispensed)}
}

// usedRows has a row for each line of a hand-out of which anything is left after returns. It has today's name, so that
// a renamed medicine stays one row.
func usedRows(lines []LineReading) (rows [][]string) {
	for _, l := range lines {
		if l.Net.Value <= 0 {
			continue
		}
		packs := strconv.FormatFloat(float64(l.Net.Pieces)/float64(l.PerPack), 'f', -1, 64)
		rows = append(rows, []string{
			string(l.Medicine), l.Entry.Generic, l.Entry.Strength, "1", packs, rx.ProductOf(&l.PrescriptionLine).Unit,
			strconv.Itoa(l.Net.Pieces), l.Piece,
		})
	}
	return rows
}
