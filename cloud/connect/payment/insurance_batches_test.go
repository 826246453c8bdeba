package payment

import (
	"fmt"
	"testing"

	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/protocol/care/billing"
)

func TestCodesAreUploadedUnderTheirOwnBatch(t *testing.T) {
	a1, a2 := billing.TraceCode{Code: "a1", Batch: "A"}, billing.TraceCode{Code: "a2", Batch: "A"}
	b := billing.TraceCode{Code: "b", Batch: "B"}
	for want, codes := range map[string][]billing.TraceCode{
		"A2[a1 a2]B1[b]": {a1, b, a2},
		"A2[a1]B1[b]":    {a1, b},
		"A2[x y]B1[z]":   {{Code: "x"}, {Code: "y"}, {Code: "z"}},
	} {
		line := billing.BillLine{Lots: []billing.SoldLot{{Batch: "A", Packs: 2}, {Batch: "B", Packs: 1}}, Codes: codes}
		var got string
		for _, p := range partsOf(nhsa.Sale{}, &line, false) {
			got += fmt.Sprintf("%s%d%v", p.Lot, p.Count, p.TraceCodes)
		}
		if got != want {
			t.Errorf("uploaded %s, want %s", got, want)
		}
	}
}
