package stock_test

import (
	"testing"

	"xiangyi/protocol/care/billing"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestASplitPackNamesBothUnits(t *testing.T) {
	for pieces, want := range map[int]any{0: 43, 4: "43 盒 4 片"} {
		lot := ShelfLot{SoldLot: billing.SoldLot{Packs: 43, Pieces: pieces}, Unit: "盒", Piece: "片"}
		if got := lot.Amount(lot.Packs); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
