package stock

import (
	"testing"

	"xiangyi/protocol/care/billing"
)

func TestASplitPackNamesBothUnits(t *testing.T) {
	for pieces, want := range map[int]any{0: 43, 4: "43 盒 4 片"} {
		lot := shelfLot{SoldLot: billing.SoldLot{Packs: 43, Pieces: pieces}, Unit: "盒", Piece: "片"}
		if got := lot.amount(lot.Packs); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
