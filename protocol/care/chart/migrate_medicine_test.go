package chart_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestAHerbWithAStalePerKgCostsItsCorrectedPrice(t *testing.T) {
	for stored, want := range map[string]care.Fen{
		`{"form":"herb","fen":1,"perKg":1600}`: 160,
		`{"form":"herb","fen":3,"perKg":1600}`: 300,
	} {
		var m chart.Medicine
		if err := protocol.Decode(protocol.Value(stored), &m); err != nil {
			t.Fatal(err)
		}
		if got := m.Cost(100); got != want {
			t.Errorf("100 g of %s cost %d, want %d", stored, got, want)
		}
	}
}
