package sorting

import (
	"cmp"
	"strings"
	"testing"
)

func TestNaturalOrdersByTheValuesOfNumbers(t *testing.T) {
	ordered := strings.Split(",一组,二组,三组,07,7,9组,十组,11组,十二组,二十组,二十一组,三十里铺二组,三十里铺三组,上村,第2组,第十组", ",")
	for i, a := range ordered {
		for j, b := range ordered {
			if got := Natural(a, b); got != cmp.Compare(i, j) {
				t.Errorf("Natural(%q, %q) = %d", a, b, got)
			}
		}
	}
}
