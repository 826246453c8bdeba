package stock_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestAnOldStopAwaitsADecisionUntilItIsRepeatedOrLifted(t *testing.T) {
	for _, decision := range []protocol.ActionName{"prescription.stop-batch", "prescription.resume-batch"} {
		v := Clinic(t)
		lot := v.Stock(v.V01, Doctor, "v01", "A", 400, 3)
		expect := func(want int) {
			t.Helper()
			v.Settle()
			if items := v.UpgradePreview("prescription.local-stops"); len(items) != want {
				t.Errorf("%s: listed %+v, want %d", decision, items, want)
			}
		}
		expect(0)
		old := Stock{Place: "v01", Medicine: "metformin", Notes: []BatchNote{
			{Batch: "A", Expires: lot.Expires, Stopped: "召回"},
			{Batch: "EXPIRED", Expires: "2020-01-01", Stopped: "召回"},
		}}
		v.County.Seed(protocol.Ref{Kind: KindStock, ID: "v01.metformin." + care.ID(protocol.County)}, "", &old)
		expect(1)
		book(v, v.County, Pharmacist, decision, BatchDecision{"v01", "metformin", "A", "召回"})
		expect(0)
	}
}
