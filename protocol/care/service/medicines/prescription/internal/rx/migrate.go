package rx

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

// withUnits takes from the catalogue the PerPack and Piece that lines lacked up to 0.4. It needs that other record, so it
// is not part of Migrate, and a signed text, which is rendered from the decoded revision alone, stays as it was.
func withUnits(r protocol.Reader, stored []chart.PrescriptionLine) ([]chart.PrescriptionLine, error) {
	lines := slices.Clone(stored)
	for i := range lines {
		l := &lines[i]
		if l.PerPack > 0 && l.Piece != "" {
			continue
		}
		m, _, err := chart.FindMedicine(r, l.Medicine)
		if err != nil {
			return nil, fmt.Errorf("read the units of %s: %w", l.Medicine, err)
		}
		l.PerPack, l.Piece = cmp.Or(l.PerPack, m.Pack, 1), cmp.Or(l.Piece, m.Piece)
	}
	return lines, nil
}
