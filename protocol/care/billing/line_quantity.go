package billing

import "xiangyi/protocol/care/chart"

// QuantityParts is a line's quantity as pages, papers, bills and documents state it: 2 盒, 6 片, or 1 盒 2 支.
func (l BillLine) QuantityParts() (out []chart.UnitCount) {
	if l.Quantity != 0 || l.Pieces == 0 {
		out = append(out, chart.UnitCount{Count: l.Quantity, Unit: l.Unit})
	}
	if l.Pieces != 0 {
		out = append(out, chart.UnitCount{Count: l.Pieces, Unit: l.Piece})
	}
	return out
}
