package resource

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/prescription"
)

func TestQuantityHasTheUnitOfThePack(t *testing.T) {
	h := prescription.Handout{Lines: []prescription.Given{{Packs: 4}}}
	for unit, m := range map[string]care.Medicine{
		"支": {Pack: 1, Piece: "支"},
		"盒": {Pack: 10, Piece: "支"},
		"克": {Pack: 1, Piece: "g", Form: care.FormHerb},
	} {
		if got := dispensed(&h, 0, &m); !slices.Equal(got, Object{"value", 4, "unit", unit}) {
			t.Errorf("got %v, want 4 %s", got, unit)
		}
	}
}
