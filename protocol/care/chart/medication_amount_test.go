package chart_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

func TestAmountCountsSharesOfASachetOnly(t *testing.T) {
	for _, c := range []struct {
		piece      string
		each, dose protocol.Decimal
		want       string
	}{
		{"袋", "0.1", "0.18", "1.8 袋"},
		{"袋", "0.1", "0.05", "半袋"},
		{"包", "0.125", "0.1", "0.8 包"},
		{"袋", "0.3", "0.1", "0.1 g"},
		{"袋", "", "0.1", "0.1 g"},
		{"片", "0.1", "0.18", "0.18 g"},
	} {
		m := chart.Medicine{Unit: "g", Piece: c.piece, Each: c.each}
		if got := m.Amount(c.dose); got != c.want {
			t.Errorf("%s g of %s g a %s is %s, want %s", c.dose, c.each, c.piece, got, c.want)
		}
	}
}
