package stock_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func gs1(serial, batch, yymmdd string) string {
	return "010699990000102321" + serial + "\x1d17" + yymmdd + "10" + batch + "\n"
}

const twoCodes = "89900010000000010000\n89900010000000020000"

// book runs a stock action a second later, so that the ledger's order is certain.
func book(v *Village, at *caretest.Site, who care.Actor, name protocol.ActionName, in any) care.ID {
	v.T.Helper()
	v.Advance(time.Second)
	return at.Do(who, name, in).About.ID
}

// tablets prepares a sale of loose metformin.
func tablets(v *Village, n int, codes string) counter.CheckoutInput {
	note, _ := v.Visit()
	in := Pay(note, "cash")
	in.Packs, in.Pieces, in.Codes, in.Why = []string{"0", "0"}, []string{strconv.Itoa(n), ""}, codes, "家里还有"
	in.Verified = "已人工核对"
	return in
}

func lastReceipt(v *Village, at *caretest.Site, who care.Actor) care.ID {
	page := caretest.Show[ListPage](at, who, "prescription.stock", ListInput{Place: "v01"})
	return care.ID(strings.TrimPrefix(page.Receipts.Rows[0].Cells[0].Href, ReceiptPath("")))
}

// expectLedger compares type, batch, change, balance and reason, oldest first.
func expectLedger(v *Village, page int, want ...string) {
	v.T.Helper()
	var got []string
	shown := caretest.Show[LotsPage](v.V01, Doctor, "prescription.lots", map[string]any{"medicine": "metformin", "page": page})
	for _, row := range slices.Backward(shown.Ledger.Rows) {
		c := row.Cells
		got = append(got, strings.Join(strings.Fields(fmt.Sprintln(c[1].Text, c[2].Text, c[3].Text, c[4].Text, c[6].Text)), " "))
	}
	if !slices.Equal(got, want) {
		v.T.Errorf("the ledger is %q, want %q", got, want)
	}
}

func stockTasks(v *Village, role care.Role, reason string) (open []care.Found[care.Task]) {
	v.Settle()
	v.County.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: reason, For: []care.Role{role}}.List(r, "")
		return err
	})
	return open
}

func TestAWriteOffTakesLoosePiecesAndLaterReturns(t *testing.T) {
	v := Clinic(t)
	lot := v.Stock(v.V01, Doctor, "v01", "A", 400, 5)
	first, second := tablets(v, 11, ""), tablets(v, 5, "")
	v.V01.Cut()
	sale := book(v, v.V01, Doctor, counter.ActCheckout, first)
	lot.Packs = 4
	book(v, v.V01, Doctor, "prescription.stocktake", Recount{Stocktake{lot, "0", "召回"}, 9, ""})
	v.V01.Refused("stock-short", Doctor, counter.ActCheckout, second)
	book(v, v.V01, Doctor, "prescription.return-sale", counter.SaleReturn{Sale: sale, Pieces: []string{"11"}, Why: "不用了"})
	v.V01.Refused("stock-short", Doctor, counter.ActCheckout, second)
	book(v, v.V01, Doctor, "prescription.resume-batch", BatchDecision{"v01", "metformin", "A", "批号有误"})
	book(v, v.V01, Doctor, counter.ActCheckout, second)
	expectLedger(v, 1, "药品入库 A +100 100", "发药 A -11 89", "整批报损 A -89 0 召回", "退药入库 A +11 11",
		"解除停售 A 11 批号有误", "发药 A -5 6")
}

func TestAStoppedBatchStaysOnTheBooksAndDoesNotGoOut(t *testing.T) {
	v := Clinic(t)
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 0, twoCodes))
	v.Stock(v.V01, Doctor, "v01", "B", 900, 1)
	stop := BatchDecision{"v01", "metformin", "a", "召回"}
	v.V02.Refused("not-own-stock", Colleague, "prescription.stop-batch", stop)
	v.V01.Do(Doctor, "prescription.stop-batch", stop)
	v.County.Do(Pharmacist, "prescription.stop-batch", stop)
	v.Settle()
	v.V01.Do(Doctor, "prescription.resume-batch", stop)
	v.V01.Refused("not-stopped-here", Doctor, "prescription.resume-batch", stop)
	v.V01.Refused("batch-stopped", Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 1, ""))
	in := tablets(v, 5, twoCodes[:20])
	v.V01.Refused("batch-stopped", Doctor, counter.ActCheckout, in)
	in.Codes, in.Batch = "", []string{"A", ""}
	v.V01.Refused("batch-stopped", Doctor, counter.ActCheckout, in)
	in.Batch = nil
	if lines := v.Bill(in.Note).Medicines; !slices.Equal(lines[0].Stopped, []string{"A"}) || lines[1].Stopped != nil {
		t.Errorf("the checkout warns of batches %v and %v", lines[0].Stopped, lines[1].Stopped)
	}
	v.V01.Refused("batch-missing", Doctor, counter.ActCheckout, in)
	in.Batch = []string{"B", ""}
	v.V01.Do(Doctor, counter.ActCheckout, in)
	v.ExpectShelf("A:2+0 B:0+15")
	v.County.Do(Pharmacist, "prescription.resume-batch", stop)
	v.Settle()
	v.V01.Do(Doctor, ActStockIn, confirmed(MetforminDelivery("A", "2031-01", 1, "")))
}

func TestCodesReceivedTwiceOpenATaskUntilOneReceiptIsReversed(t *testing.T) {
	for _, byCounty := range []bool{true, false} {
		v, in := NewVillage(t), MetforminDelivery("A", "2031-01", 0, twoCodes)
		v.V01.Cut()
		v.V01.Do(Doctor, ActStockIn, in)
		priced := in
		priced.Cost = "2.50" // which the station's receipt lacks, so a person chooses
		v.County.Do(Pharmacist, ActStockIn, priced)
		at, who, own, other := v.V01, Doctor, lastReceipt(v, v.V01, Doctor), lastReceipt(v, v.County, Pharmacist)
		v.V01.Restore()
		if open := stockTasks(v, care.Pharmacist, ReceivedTwice.Reason); len(open) != 1 || open[0].Value.Path != ReceiptPath(other) {
			t.Fatalf("the pharmacist has %v", open)
		}
		if byCounty {
			at, who, own, other = v.County, Pharmacist, other, own
		}
		if page := caretest.Show[ReceiptPage](at, who, "prescription.receipt", ReceiptInput{own}); len(page.Twins.Rows) != 1 {
			t.Errorf("the receipt shows %d others", len(page.Twins.Rows))
		}
		at.Refused("booked-elsewhere", who, ActReverseReceipt, ReceiptReversal{other, "重复"})
		at.Do(who, ActReverseReceipt, ReceiptReversal{own, "重复"})
		at.Refused("reversed-already", who, ActReverseReceipt, ReceiptReversal{own, "再按一次"})
		v.ExpectStock("v01", "A:2")
		v.V01.Refused("code-received", Doctor, ActStockIn, in)
		if len(stockTasks(v, care.Pharmacist, ReceivedTwice.Reason)) != 0 {
			t.Error("the task stays open")
		}
	}
}

func TestPacksWithAWrongExpiryCanBeReceivedAgain(t *testing.T) {
	v := Clinic(t)
	book(v, v.V01, Doctor, ActStockIn, MetforminDelivery("A", "2033-01-31", 2, twoCodes))
	book(v, v.V01, Doctor, ActReverseReceipt, ReceiptReversal{lastReceipt(v, v.V01, Doctor), "效期写错"})
	v.Settle()
	wrong := MetforminDelivery("A", "2032-01-31", 2, twoCodes)
	book(v, v.County, Pharmacist, ActStockIn, wrong)
	v.Settle()
	book(v, v.V01, Doctor, "prescription.stocktake", Stocktake{wrong.StockIn, "0", "效期写错"})
	book(v, v.V01, Doctor, ActStockIn, MetforminDelivery("A", "2031-01-31", 2, twoCodes))
	v.V01.Refused("code-received", Doctor, ActStockIn, MetforminDelivery("A", "2031-01-31", 2, twoCodes))
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, twoCodes[:20]))
	v.V01.Refused("receipt-used", Doctor, ActReverseReceipt, ReceiptReversal{lastReceipt(v, v.V01, Doctor), "不要了"})
	v.ExpectShelf("A:1+15")
	if len(stockTasks(v, care.Pharmacist, ReceivedTwice.Reason)) != 0 {
		t.Error("a correction counts as a second receipt")
	}
}

func TestAPackThatWasOpenedWithoutAScanCanBeScanned(t *testing.T) {
	v := Clinic(t)
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 0, twoCodes[:20]))
	first, second := tablets(v, 6, ""), tablets(v, 6, twoCodes[:20])
	v.V01.Do(Doctor, counter.ActCheckout, first)
	v.V01.Do(Doctor, counter.ActCheckout, second)
	v.ExpectShelf("A:0+8")
}

func TestAPacksOwnBatchAndExpiryCount(t *testing.T) {
	v := Clinic(t)
	good := gs1("S,1", "l5", "320615")
	for in, want := range map[StockDelivery]protocol.Code{
		MetforminDelivery("L5", "2032-06", 0, gs1("S1", "OLD77", "240331")): "batch-expired",
		MetforminDelivery("L6", "2032-06", 0, good):                         "pack-differs",
		MetforminDelivery("L5", "2033-06", 0, good):                         "pack-differs",
		MetforminDelivery("", "", 0, good+gs1("S2", "L6", "320615")):        "pack-differs",
		MetforminDelivery("", "", 0, good+"(01)06999900001023(21)S,1"):      "code-twice",
		MetforminDelivery("", "", 0, strings.ReplaceAll(good, "\x1d", "")):  "code-ambiguous",
		MetforminDelivery("L5", "2032-06", 0, "(00)069999000000000019"):     "code-shipping",
	} {
		v.V01.Refused(want, Doctor, ActStockIn, in)
	}
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("", "", 2, good))
	v.V01.Do(Doctor, ActStockIn, confirmed(MetforminDelivery("L5", "2032-06", 0, gs1("S2", "L5", "320615"))))
	v.V01.Do(Doctor, ActStockIn, MetforminDelivery("SOON", v.Now().Format("2006-01"), 1, ""))
	in := tablets(v, 5, "")
	for codes, want := range map[string]protocol.Code{
		gs1("S9", "L5", "240331"):                                 "batch-expired",
		gs1("S9", "SOON", v.Now().In(care.Zone).Format("060102")): "batch-expired",
		gs1("S9", "L9", "320615"):                                 "batch-unknown",
		gs1("S2", "L9", "320615"):                                 "pack-differs",
	} {
		in.Codes = codes
		v.V01.Refused(want, Doctor, counter.ActCheckout, in)
	}
	in.Codes = gs1("S9", "L5", "320615") // not scanned at receipt
	v.V01.Do(Doctor, counter.ActCheckout, in)
	v.ExpectShelf("SOON:1+0 L5:2+15")
}

func TestLotsKeepTheirPackSizeAndWholePacksStayWhole(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 10)
	v.ReviseMetformin(func(m *chart.Medicine) { m.Pack = 12 })
	book(v, v.V01, Doctor, ActStockIn, MetforminDelivery("B", "2033-01", 2, ""))
	first, second := tablets(v, 5, ""), tablets(v, 5, "")
	book(v, v.V01, Doctor, counter.ActCheckout, first)
	expectLedger(v, 1, "药品入库 A +200 200", "药品入库 B +24 24", "发药 B -5 19")
	v.ReviseMetformin(func(m *chart.Medicine) { m.Split = chart.SplitNo })
	v.V01.Refused("pack-whole", Doctor, counter.ActCheckout, second)
}

func TestTheLedgerReadsWhatReleasedProgramsWrote(t *testing.T) {
	v, ref := NewVillage(t), StockRef("v01", "metformin", "v01")
	released := func(packs, pieces int, why string) {
		v.Advance(time.Second)
		var s Stock
		v.V01.Look(func(r protocol.Reader) (err error) {
			s, err = care.ReadOrNone(r, StockKind, ref.ID)
			return err
		})
		s.Place, s.Medicine, s.At, s.Why = "v01", "metformin", v.Now(), why
		s.Lots, s.Loose = []medicationdispense.Lot{{Batch: "A", Expires: "2032-01-31", Packs: packs}}, []Loose{{"A", "2032-01-31", pieces}}
		v.V01.Seed(ref, "", &s)
	}
	released(5, 0, "")
	released(4, 14, "")
	book(v, v.V01, Doctor, ActStockIn, confirmed(MetforminDelivery("A", "2032-01", 1, "")))
	released(5, 0, "受潮") // after going back to the released program
	want := []string{"未注明类型 A +100 100", "未注明类型 A -6 94", "药品入库 A +20 114", "未注明类型 A -14 100 受潮"}
	expectLedger(v, 1, want...)
	for range 100 {
		book(v, v.V01, Doctor, ActStockIn, confirmed(MetforminDelivery("A", "2032-01", 1, "")))
	}
	expectLedger(v, 3, want...)
}

func TestAnImportedBatchIsBookedOnceForEachDeliveryNote(t *testing.T) {
	v := NewVillage(t)
	row := StockRow{Name: "盐酸二甲双胍片", Batch: "A", Expires: "2032-01", Quantity: "45", Unit: "片", Cost: "0.155"}
	read := caretest.Show[chart.RowPreview](v.V01, Doctor, "prescription.preview-stock", row)
	if got := strings.Join(read.Reading, " "); !strings.Contains(got, "2×20 + 5") || !strings.Contains(got, "3.10") {
		t.Errorf("the preview reads %s", got)
	}
	v.V01.Do(Doctor, ActStockImport, row)
	v.V01.Refused("batch-imported", Doctor, ActStockImport, row)
	row.Document = "SH-1"
	v.V01.Do(Doctor, ActStockImport, row)
	v.V01.Refused("batch-imported", Doctor, ActStockImport, row)
	v.ExpectShelf("A:4+10")
	row.Batch, row.Place = "B", "v01"
	v.V02.Refused("not-own-stock", Colleague, ActStockImport, row)
	v.County.Refused("pieces-elsewhere", Pharmacist, ActStockImport, row)
}

func TestABoxOfVialsIsBookedToTheSingleVial(t *testing.T) {
	v := NewVillage(t)
	v.ReviseMetformin(func(m *chart.Medicine) {
		m.Generic, m.Strength, m.Pack, m.Piece, m.Routes = "注射用头孢曲松钠", "1g", 1, "支", []string{"404"}
	})
	row := StockRow{Name: "注射用头孢曲松钠", Specification: "1g*10支", Batch: "A", Expires: "2032-01", Quantity: "3", Cost: "25"}
	v.V01.Refused("unit-unclear", Doctor, ActStockImport, row)
	for unit, want := range map[string]string{"盒": "30 支 ¥2.50", "支": " 3 支 ¥25.00"} {
		row.Unit = unit
		read := caretest.Show[chart.RowPreview](v.V01, Doctor, "prescription.preview-stock", row)
		if got := strings.Join(read.Reading, " "); !strings.HasSuffix(got, want) {
			t.Errorf("by the %s the preview reads %s", unit, got)
		}
	}
	row.Specification = "2g*10支"
	v.V01.Refused("product-unknown", Doctor, ActStockImport, row)
	v.ReviseMetformin(func(m *chart.Medicine) { m.Pack = 5 })
	row.Specification = "1g*10支"
	v.V01.Refused("product-unknown", Doctor, ActStockImport, row)
}

func TestAnUnknownBrandInBracketsIsAQuestion(t *testing.T) {
	v := NewVillage(t)
	v.ReviseMetformin(func(m *chart.Medicine) { m.Generic = "盐酸二甲双胍片" })
	row := StockRow{Name: "盐酸二甲双胍片（示例宁）", Batch: "A", Expires: "2032-01", Quantity: "3"}
	if read := caretest.Show[chart.RowPreview](v.V01, Doctor, "prescription.preview-stock", row); read.Doubt == nil || read.Doubt.Field != "name" {
		t.Errorf("the preview asks %v", read.Doubt)
	}
	v.V01.Do(Doctor, ActStockImport, row)
	v.ExpectShelf("A:3+0")
	for _, another := range []string{"（Ⅱ）", "（缓释）", "（无糖型）"} {
		row.Name = "盐酸二甲双胍片" + another
		v.V01.Refused("product-unknown", Doctor, ActStockImport, row)
	}
}

func TestAStrengthInUnitsAloneFindsItsVial(t *testing.T) {
	v := NewVillage(t)
	v.ReviseMetformin(func(m *chart.Medicine) {
		m.Generic, m.Strength, m.Pack, m.Piece, m.Routes = "注射用青霉素钠", "0.96g（160万单位）", 1, "支", []string{"404"}
	})
	row := StockRow{Name: "注射用青霉素钠", Specification: "80万单位", Batch: "A", Expires: "2032-01", Quantity: "3", Unit: "支"}
	v.V01.Refused("product-unknown", Doctor, ActStockImport, row)
	row.Specification = "160万单位"
	v.V01.Do(Doctor, ActStockImport, row)
}

func TestAPartialReturnGoesToTheBatchOnThePack(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 200, 1)
	v.Stock(v.V01, Doctor, "v01", "B", 400, 3)
	note, _ := v.Visit()
	sale := v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
	v.ExpectPage("prescription/sale", caretest.Show[counter.SalePage](v.V01, Doctor, "prescription.sale", counter.SaleInput{Sale: sale}), `value="0:B"`)
	in := counter.SaleReturn{Sale: sale, Packs: []string{"1"}, Batch: []string{""}, Why: "召回"}
	v.V01.Refused("batch-missing", Doctor, rx.ActReturnSale, in)
	in.Batch[0] = "0:B"
	v.V01.Do(Doctor, rx.ActReturnSale, in)
	v.ExpectShelf("B:3+0")
}

func TestTheNextReceiptKeepsTheSupplierAndTheDeliveryNote(t *testing.T) {
	v := Clinic(t)
	in := MetforminDelivery("A", "2033-01", 1, "")
	in.Supplier, in.Document = "示例医药", "SH01"
	v.V01.Do(Doctor, ActStockIn, in)
	for booked, want := range map[bool]string{true: "示例医药SH01", false: ""} {
		page := caretest.Show[DeliveryPage](v.V01, Doctor, "prescription.receiving", object{"booked": booked})
		kept := ""
		for _, f := range page.Fields {
			kept += f.Value
		}
		if kept != want || (len(page.Booked.Rows) == 1) != booked {
			t.Errorf("booked %t: the form keeps %q below %d rows", booked, kept, len(page.Booked.Rows))
		}
	}
}
