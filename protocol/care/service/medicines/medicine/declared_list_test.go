package medicine

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestEachSafetyListHasItsOwnSearch(t *testing.T) {
	b := newOrderBench(t)
	for i, reason := range []string{"", "", "药事会决定", "专家会诊"} {
		m := herbEntry("制附子")
		m.Most, m.Loosened = "30", reason
		b.stock(fmt.Sprint("fuzi", i), m)
	}
	for _, test := range []struct {
		q              list.Query
		open, reasoned int
	}{{list.Query{}, 2, 2}, {list.Query{List: "reasoned", Search: "会诊"}, 2, 1}, {list.Query{Search: "会诊"}, 0, 2}} {
		page := caretest.Show[SafetyPage](b.world.County(), caretest.Staff("y01", care.Pharmacist), "medicine.safety", test.q)
		if len(page.Open.Rows) != test.open || len(page.Reasoned.Rows) != test.reasoned {
			t.Errorf("%+v finds %d and %d rows", test.q, len(page.Open.Rows), len(page.Reasoned.Rows))
		}
	}
}
