package stock_test

import (
	"slices"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestLoosePiecesAreCountedAndFillAPack(t *testing.T) {
	v := Clinic(t)
	lot := v.Stock(v.V01, Doctor, "v01", "A", 400, 3)
	fields := caretest.Show[LotsPage](v.V01, Doctor, "prescription.lots", LotsInput{Medicine: "metformin"}).CountFields(0)
	if !slices.ContainsFunc(fields, func(f screen.Field) bool { return f.Name == "countedPieces" }) {
		t.Error("a sealed batch cannot be counted in pieces")
	}
	book(v, v.V01, Doctor, "prescription.stocktake", Recount{Stocktake{lot, "1", "压碎一片"}, 0, "39"})
	first, _ := v.Visit()
	second := tablets(v, 0, "")
	book(v, v.V01, Doctor, counter.ActCheckout, counter.CheckoutInput{Note: first, Slip: counter.Slip{Paid: "cash", Verified: "已核实"}})
	v.ExpectShelf("A:0+19")
	second.Packs[0] = "1"
	v.V01.Refused("stock-short", Doctor, counter.ActCheckout, second)
}

func TestAReturnJoinsItsBatchUnderTheCorrectedExpiry(t *testing.T) {
	for _, days := range []int{200, 600} {
		v := Clinic(t)
		lot := v.Stock(v.V01, Doctor, "v01", "A", 400, 5)
		first, second := tablets(v, 10, ""), tablets(v, 5, "")
		sale := book(v, v.V01, Doctor, counter.ActCheckout, first)
		lot.Packs = 4
		book(v, v.V01, Doctor, "prescription.stocktake", Recount{Stocktake{lot, "0", "效期写错"}, 10, ""})
		v.Stock(v.V01, Doctor, "v01", "A", days, 4)
		book(v, v.V01, Doctor, rx.ActReturnSale, counter.SaleReturn{Sale: sale, Pieces: []string{"10"}, Why: "不用了"})
		book(v, v.V01, Doctor, counter.ActCheckout, second)
		v.ExpectShelf("A:4+5")
	}
}

func TestASoldOutBatchIsStoppedBeforeItComesBack(t *testing.T) {
	for _, byCounty := range []bool{true, false} {
		v := Clinic(t)
		v.Stock(v.V01, Doctor, "v01", "A", 400, 1)
		first, second := tablets(v, 0, ""), tablets(v, 5, "")
		first.Packs[0] = "1"
		sale := book(v, v.V01, Doctor, counter.ActCheckout, first)
		v.Settle()
		at, who := v.V01, Doctor
		if byCounty {
			at, who = v.County, Pharmacist
		}
		fields := caretest.Show[LotsPage](at, who, "prescription.lots", LedgerInput{Medicine: "metformin", Place: "v01"}).Fields
		if fields == nil {
			t.Fatal("the page offers no stop")
		}
		if first := fields[0].Options[0].Value; first != "" {
			t.Errorf("batch %s is preselected", first)
		}
		for _, unknown := range []string{"B", ""} {
			at.Refused("batch-unknown", who, "prescription.stop-batch", BatchDecision{"v01", "metformin", unknown, "召回"})
		}
		book(v, at, who, "prescription.stop-batch", BatchDecision{"v01", "metformin", "A", "召回"})
		v.Settle()
		book(v, v.V01, Doctor, rx.ActReturnSale, counter.SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "召回"})
		v.V01.Refused("stock-short", Doctor, counter.ActCheckout, second)
	}
}

func TestABatchMustOutlastOnlyWhatIsHandedOut(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 3, 5) // good on four of the course's seven days
	in := tablets(v, 13, "")
	v.V01.Refused("stock-short", Doctor, counter.ActCheckout, in)
	in.Pieces[0] = "11"
	v.V01.Do(Doctor, counter.ActCheckout, in)
}
