package stock_test

import (
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// Packs of a known product that were not scanned at receipt.
const unreceivedCode, otherUnreceivedCode = "89900010000000030000", "89900010000000040000"

func TestAScannedPackReturnsToItsOwnBatch(t *testing.T) {
	for _, c := range []struct{ known, first, second, chosen string }{
		{gs1("X", "A", "310131"), gs1("Y", "A", "310131"), gs1("Z", "B", "320131"), ""},
		{"89900010000000010000", unreceivedCode, otherUnreceivedCode, "0:B"},
	} {
		v := Clinic(t)
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 1, c.known))
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery("B", "2032-01", 3, ""))
		note, _ := v.Visit()
		in := Pay(note, "cash")
		in.Codes = c.first + "\n" + c.second
		sale := v.V01.Do(Doctor, counter.ActCheckout, in).About.ID
		v.V01.Do(Doctor, rx.ActReturnSale, counter.SaleReturn{Sale: sale, Codes: c.second, Batch: []string{c.chosen}, Why: "多了"})
		v.ExpectShelf("B:3+0")
	}
}

func TestAnUnscannedReturnLeavesAScannedPackItsBatch(t *testing.T) {
	v := Clinic(t)
	code := gs1("X", "A", "310131")
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 1, code))
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("B", "2032-01", 3, ""))
	note, _ := v.Visit()
	in := Pay(note, "cash")
	in.Codes = code
	sale := v.V01.Do(Doctor, counter.ActCheckout, in).About.ID
	v.V01.Do(Doctor, rx.ActReturnSale, counter.SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "多了"})
	v.ExpectShelf("B:3+0")
}

func TestAPackOfUnknownBatchIsNotAssumedFit(t *testing.T) {
	for _, stopped := range []bool{true, false} {
		v := Clinic(t)
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery("GOOD", "2031-01", 5, twoCodes))
		if stopped {
			v.Stock(v.V01, Doctor, "v01", "BAD", 400, 1)
			v.V01.Do(Doctor, "prescription.stop-batch", BatchDecision{"v01", "metformin", "BAD", "召回"})
		} else {
			v.Stock(v.V01, Doctor, "v01", "BAD", 2, 1)
		}
		in := tablets(v, 15, unreceivedCode) // five days
		v.V01.Refused("batch-missing", Doctor, counter.ActCheckout, in)
		in.Batch = []string{"GOOD", ""}
		v.V01.Do(Doctor, counter.ActCheckout, in)
	}
}

func TestReturningEverythingStillNeedsTheScannedPack(t *testing.T) {
	v := Clinic(t)
	code := gs1("X", "A", "310131")
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 1, code))
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("B", "2032-01", 3, ""))
	note, _ := v.Visit()
	in := Pay(note, "cash")
	in.Codes = code
	sale := v.V01.Do(Doctor, counter.ActCheckout, in).About.ID
	if all := caretest.Show[counter.SalePage](v.V01, Doctor, "prescription.sale", counter.SaleInput{Sale: sale}).All; all == nil || all.Fen != 2360 {
		t.Errorf("the page offers %+v", all)
	}
	back := counter.SaleReturn{Sale: sale, All: true, Why: "发错人"}
	v.V01.Refused("codes-missing", Doctor, rx.ActReturnSale, back)
	back.Codes = code
	v.V01.Do(Doctor, rx.ActReturnSale, back)
	v.ExpectShelf("A:1+0 B:3+0")
}
