package summary

import (
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

func TestSolventsAreThePlainInjectedFluids(t *testing.T) {
	for _, tt := range []struct {
		ingredients, route string
		want               bool
	}{
		{"氯化钠", "404", true},
		{"葡萄糖", "404", true},
		{"葡萄糖 氯化钠", "404", true},
		{"注射用水", "403", true},
		{"葡萄糖", "1", false},
		{"乳酸钠林格", "404", false},
		{"甲硝唑 氯化钠", "404", false},
		{"", "404", false},
	} {
		p := Product{Substances: clinical.Drugs().Resolve("", strings.Fields(tt.ingredients), "")}
		s := Statement{Code: p.Codes(), Order: Order{Route: tt.route}}
		if s.Solvent() != tt.want {
			t.Errorf("%s (%s) by route %s: solvent is %t", tt.ingredients, s.Code, tt.route, !tt.want)
		}
	}
}
