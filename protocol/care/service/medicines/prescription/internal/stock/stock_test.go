package stock_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestDispensingDrawsBatchesByExpiry(t *testing.T) {
	v, id := Payable(t)
	v.V01.Cut()
	v.Stock(v.V01, Doctor, "v01", "late", 400, 5)
	v.Stock(v.V01, Doctor, "v01", "ＳＯＯＮ", 6, 1)
	old := v.Stock(v.V01, Doctor, "v01", "OLD", 5, 9) // a day short of the course
	v.Stock(v.County, Pharmacist, "v01", "LATE", 400, 10)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	slip := v.Slip(id)
	slip.Packs = []string{"2"}
	for batch, code := range map[string]protocol.Code{
		"OLD": "batch-expired", "X": "batch-unknown", "SOON": "stock-short", "SOON+SOON": "batch-unknown",
	} {
		slip.Batch = []string{batch}
		v.V01.Refused(code, Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
	}
	slip.Batch[0] = caretest.Show[counter.CounterPage](v.V01, Doctor, "prescription.counter", counter.Question{Code: slip.Code}).Rows[0].Batch
	given := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip)).About.ID
	v.V01.Do(Doctor, "prescription.stocktake", Stocktake{old, "0", "近效期报损"})
	v.V01.Refused("stock-changed", Doctor, "prescription.stocktake", Stocktake{old, "3", "再点一次"})
	v.V01.Restore()
	v.ExpectStock("v01", "LATE:14")
	v.V01.Do(Doctor, "prescription.take-back", counter.Mistake{Handout: given, Why: "拿错了"})
	v.ExpectStock("v01", "SOON:1 LATE:15")
	if v.Has(v.V02, StockRef("v01", "metformin", "v01")) {
		t.Error("another village received the stock record")
	}
}

func TestStockEntryIsChecked(t *testing.T) {
	v := NewVillage(t)
	in := StockIn{"v01", "metformin", medicationdispense.Lot{Batch: "A", Expires: "2032年2月", Packs: 3}}
	v.V01.Do(Doctor, "prescription.stock-in", in)
	for lot, code := range map[medicationdispense.Lot]protocol.Code{
		{Batch: " ", Expires: "2032-02", Packs: 1}: "batch-missing", {Batch: "A+B", Expires: "2032-02", Packs: 1}: "batch-missing",
		{Batch: "B", Expires: "2032", Packs: 1}: "expiry-wrong", {Batch: "B", Expires: "2032-02-30", Packs: 1}: "expiry-wrong", {Batch: "B", Expires: "2099-01", Packs: 1}: "expiry-wrong",
		{Batch: "B", Expires: "2020-01", Packs: 1}: "batch-expired", {Batch: "B", Expires: "2032-02", Packs: -1}: "packs-wrong", {Batch: "a", Expires: "2032-03", Packs: 1}: "expiry-differs",
	} {
		v.V01.Refused(code, Doctor, "prescription.stock-in", StockIn{"v01", "metformin", lot})
	}
	v.V02.Refused("not-own-stock", Colleague, "prescription.stock-in", in)
	in.Expires = "2032-02-29"
	v.County.Refused("not-own-stock", Pharmacist, "prescription.stocktake", Stocktake{in, "0", "盘点"})
	v.V01.Refused("packs-wrong", Doctor, "prescription.stocktake", Stocktake{in, "", "盘点"})
	v.V01.Do(Doctor, "prescription.stocktake", Stocktake{in, "2", "盘点"})
	v.ExpectStock("v01", "A:2")
}
