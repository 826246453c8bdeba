package prescription

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func gs1(serial, batch, yymmdd string) string {
	return "010699990000102321" + serial + "\x1d17" + yymmdd + "10" + batch + "\n"
}

const twoCodes = "89900010000000010000\n89900010000000020000"

func metforminDelivery(batch, expires string, packs int, codes string) StockDelivery {
	return StockDelivery{StockIn: StockIn{"v01", "metformin", Lot{batch, expires, packs}}, Codes: codes}
}

// book runs a stock action a second later, so that the ledger's order is certain.
func (v *village) book(at *caretest.Site, who care.Actor, name protocol.ActionName, in any) care.ID {
	v.t.Helper()
	v.Advance(time.Second)
	return at.Do(who, name, in).About.ID
}

// tablets prepares a sale of loose metformin.
func (v *village) tablets(n int, codes string) CheckoutInput {
	note, _ := v.visit()
	in := pay(note, "cash")
	in.Packs, in.Pieces, in.Codes, in.Why = []string{"0", "0"}, []string{itoa(n), ""}, codes, "家里还有"
	in.Verified = "已人工核对"
	return in
}

func (v *village) lastReceipt(at *caretest.Site, who care.Actor) care.ID {
	page := caretest.Show[stockPage](at, who, "prescription.stock", stockInput{Place: "v01"})
	return care.ID(strings.TrimPrefix(page.Receipts.Rows[0].Cells[0].Href, receiptPath("")))
}

// expectLedger compares type, batch, change, balance and reason, oldest first.
func (v *village) expectLedger(page int, want ...string) {
	v.t.Helper()
	var got []string
	shown := caretest.Show[lotsPage](v.v01, doctor, "prescription.lots", ledgerInput{Medicine: "metformin", Page: page})
	for _, row := range slices.Backward(shown.Ledger.Rows) {
		c := row.Cells
		got = append(got, strings.Join(strings.Fields(fmt.Sprintln(c[1].Text, c[2].Text, c[3].Text, c[4].Text, c[6].Text)), " "))
	}
	if !slices.Equal(got, want) {
		v.t.Errorf("the ledger is %q, want %q", got, want)
	}
}

func (v *village) stockTasks(role care.Role, reason string) (open []care.Found[care.Task]) {
	v.Settle()
	v.county.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: reason, For: []care.Role{role}}.List(r, "")
		return err
	})
	return open
}

func TestAWriteOffTakesLoosePiecesAndLaterReturns(t *testing.T) {
	v := clinic(t)
	lot := v.stock(v.v01, doctor, "v01", "A", 400, 5)
	first, second := v.tablets(11, ""), v.tablets(5, "")
	v.v01.Cut()
	sale := v.book(v.v01, doctor, actCheckout, first)
	lot.Packs = 4
	v.book(v.v01, doctor, "prescription.stocktake", Recount{Stocktake{lot, "0", "召回"}, 9, ""})
	v.v01.Refused("stock-short", doctor, actCheckout, second)
	v.book(v.v01, doctor, "prescription.return-sale", SaleReturn{Sale: sale, Pieces: []string{"11"}, Why: "不用了"})
	v.v01.Refused("stock-short", doctor, actCheckout, second)
	v.book(v.v01, doctor, "prescription.resume-batch", BatchDecision{"v01", "metformin", "A", "批号有误"})
	v.book(v.v01, doctor, actCheckout, second)
	v.expectLedger(1, "药品入库 A +100 100", "发药 A -11 89", "整批报损 A -89 0 召回", "退药入库 A +11 11",
		"解除停售 A 11 批号有误", "发药 A -5 6")
}

func TestAStoppedBatchStaysOnTheBooksAndDoesNotGoOut(t *testing.T) {
	v := clinic(t)
	v.v01.Do(doctor, actStockIn, metforminDelivery("A", "2031-01", 0, twoCodes))
	v.stock(v.v01, doctor, "v01", "B", 900, 1)
	stop := BatchDecision{"v01", "metformin", "a", "召回"}
	v.v02.Refused("not-own-stock", colleague, "prescription.stop-batch", stop)
	v.v01.Do(doctor, "prescription.stop-batch", stop)
	v.county.Do(pharmacist, "prescription.stop-batch", stop)
	if told := v.stockTasks(care.Doctor, care.TaskBeforeLevel7); len(told) != 1 {
		t.Errorf("an older station would get %d tasks", len(told))
	}
	v.v01.Do(doctor, "prescription.resume-batch", stop)
	v.v01.Refused("not-stopped-here", doctor, "prescription.resume-batch", stop)
	v.v01.Refused("batch-stopped", doctor, actStockIn, metforminDelivery("A", "2031-01", 1, ""))
	in := v.tablets(5, twoCodes[:20])
	v.v01.Refused("batch-stopped", doctor, actCheckout, in)
	in.Codes, in.Batch = "", []string{"A", ""}
	v.v01.Refused("batch-stopped", doctor, actCheckout, in)
	in.Batch = nil
	if lines := v.bill(in.Note).Medicines; !slices.Equal(lines[0].Stopped, []string{"A"}) || lines[1].Stopped != nil {
		t.Errorf("the checkout warns of batches %v and %v", lines[0].Stopped, lines[1].Stopped)
	}
	v.v01.Refused("batch-missing", doctor, actCheckout, in)
	in.Batch = []string{"B", ""}
	v.v01.Do(doctor, actCheckout, in)
	v.expectShelf("A:2+0 B:0+15")
	v.county.Do(pharmacist, "prescription.resume-batch", stop)
	if told := v.stockTasks(care.Doctor, care.TaskBeforeLevel7); len(told) != 0 {
		t.Error("the older station's task outlives the stop")
	}
}

func TestCodesReceivedTwiceOpenATaskUntilOneReceiptIsReversed(t *testing.T) {
	for _, byCounty := range []bool{true, false} {
		v, in := newVillage(t), metforminDelivery("A", "2031-01", 0, twoCodes)
		v.v01.Cut()
		v.v01.Do(doctor, actStockIn, in)
		v.county.Do(pharmacist, actStockIn, in)
		at, who, own, other := v.v01, doctor, v.lastReceipt(v.v01, doctor), v.lastReceipt(v.county, pharmacist)
		v.v01.Restore()
		if open := v.stockTasks(care.Pharmacist, receivedTwice.Reason); len(open) != 1 || open[0].Value.Path != receiptPath(other) {
			t.Fatalf("the pharmacist has %v", open)
		}
		if byCounty {
			at, who, own, other = v.county, pharmacist, other, own
		}
		if page := caretest.Show[receiptPage](at, who, "prescription.receipt", receiptInput{own}); len(page.Twins.Rows) != 1 {
			t.Errorf("the receipt shows %d others", len(page.Twins.Rows))
		}
		at.Refused("booked-elsewhere", who, actReverseReceipt, ReceiptReversal{other, "重复"})
		at.Do(who, actReverseReceipt, ReceiptReversal{own, "重复"})
		at.Refused("reversed-already", who, actReverseReceipt, ReceiptReversal{own, "再按一次"})
		v.expectStock("v01", "A:2")
		v.v01.Refused("code-received", doctor, actStockIn, in)
		if len(v.stockTasks(care.Pharmacist, receivedTwice.Reason)) != 0 {
			t.Error("the task stays open")
		}
	}
}

func TestPacksWithAWrongExpiryCanBeReceivedAgain(t *testing.T) {
	v := clinic(t)
	v.book(v.v01, doctor, actStockIn, metforminDelivery("A", "2033-01-31", 2, twoCodes))
	v.book(v.v01, doctor, actReverseReceipt, ReceiptReversal{v.lastReceipt(v.v01, doctor), "效期写错"})
	v.Settle()
	wrong := metforminDelivery("A", "2032-01-31", 2, twoCodes)
	v.book(v.county, pharmacist, actStockIn, wrong)
	v.Settle()
	v.book(v.v01, doctor, "prescription.stocktake", Stocktake{wrong.StockIn, "0", "效期写错"})
	v.book(v.v01, doctor, actStockIn, metforminDelivery("A", "2031-01-31", 2, twoCodes))
	v.v01.Refused("code-received", doctor, actStockIn, metforminDelivery("A", "2031-01-31", 2, twoCodes))
	v.book(v.v01, doctor, actCheckout, v.tablets(5, twoCodes[:20]))
	v.v01.Refused("receipt-used", doctor, actReverseReceipt, ReceiptReversal{v.lastReceipt(v.v01, doctor), "不要了"})
	v.expectShelf("A:1+15")
	if len(v.stockTasks(care.Pharmacist, receivedTwice.Reason)) != 0 {
		t.Error("a correction counts as a second receipt")
	}
}

func TestAPackThatWasOpenedWithoutAScanCanBeScanned(t *testing.T) {
	v := clinic(t)
	v.v01.Do(doctor, actStockIn, metforminDelivery("A", "2031-01", 0, twoCodes[:20]))
	first, second := v.tablets(6, ""), v.tablets(6, twoCodes[:20])
	v.v01.Do(doctor, actCheckout, first)
	v.v01.Do(doctor, actCheckout, second)
	v.expectShelf("A:0+8")
}

func TestAPacksOwnBatchAndExpiryCount(t *testing.T) {
	v := clinic(t)
	good := gs1("S,1", "l5", "320615")
	for in, want := range map[StockDelivery]protocol.Code{
		metforminDelivery("L5", "2032-06", 0, gs1("S1", "OLD77", "240331")): "batch-expired",
		metforminDelivery("L6", "2032-06", 0, good):                         "pack-differs",
		metforminDelivery("L5", "2033-06", 0, good):                         "pack-differs",
		metforminDelivery("", "", 0, good+gs1("S2", "L6", "320615")):        "pack-differs",
		metforminDelivery("", "", 0, good+"(01)06999900001023(21)S,1"):      "code-twice",
		metforminDelivery("", "", 0, strings.ReplaceAll(good, "\x1d", "")):  "code-ambiguous",
		metforminDelivery("L5", "2032-06", 0, "(00)069999000000000019"):     "code-shipping",
	} {
		v.v01.Refused(want, doctor, actStockIn, in)
	}
	v.v01.Do(doctor, actStockIn, metforminDelivery("", "", 2, good))
	v.v01.Do(doctor, actStockIn, metforminDelivery("L5", "2032-06", 0, gs1("S2", "L5", "320615")))
	v.v01.Do(doctor, actStockIn, metforminDelivery("SOON", v.Now().Format("2006-01"), 1, ""))
	in := v.tablets(5, "")
	for codes, want := range map[string]protocol.Code{
		gs1("S9", "L5", "240331"):                                 "batch-expired",
		gs1("S9", "SOON", v.Now().In(care.Zone).Format("060102")): "batch-expired",
		gs1("S9", "L9", "320615"):                                 "batch-unknown",
		gs1("S2", "L9", "320615"):                                 "pack-differs",
	} {
		in.Codes = codes
		v.v01.Refused(want, doctor, actCheckout, in)
	}
	in.Codes = gs1("S9", "L5", "320615") // not scanned at receipt
	v.v01.Do(doctor, actCheckout, in)
	v.expectShelf("SOON:1+0 L5:2+15")
}

func (v *village) reviseMetformin(change func(*care.Medicine)) {
	var m care.Medicine
	v.county.Look(func(r protocol.Reader) (err error) {
		m, _, err = care.FindMedicine(r, "metformin")
		return err
	})
	change(&m)
	v.county.Seed(care.MedicineRef("metformin"), "", &m)
	v.Settle()
}

func TestLotsKeepTheirPackSizeAndWholePacksStayWhole(t *testing.T) {
	v := clinic(t)
	v.stock(v.v01, doctor, "v01", "A", 400, 10)
	v.reviseMetformin(func(m *care.Medicine) { m.Pack = 12 })
	v.book(v.v01, doctor, actStockIn, metforminDelivery("B", "2033-01", 2, ""))
	first, second := v.tablets(5, ""), v.tablets(5, "")
	v.book(v.v01, doctor, actCheckout, first)
	v.expectLedger(1, "药品入库 A +200 200", "药品入库 B +24 24", "发药 B -5 19")
	v.reviseMetformin(func(m *care.Medicine) { m.Split = care.SplitNo })
	v.v01.Refused("pack-whole", doctor, actCheckout, second)
}

func TestTheLedgerReadsWhatReleasedProgramsWrote(t *testing.T) {
	v, ref := newVillage(t), stockRef("v01", "metformin", "v01")
	released := func(packs, pieces int, why string) {
		v.Advance(time.Second)
		var s Stock
		v.v01.Look(func(r protocol.Reader) (err error) {
			s, err = care.ReadOrNone[Stock](r, ref)
			return err
		})
		s.Place, s.Medicine, s.At, s.Why = "v01", "metformin", v.Now(), why
		s.Lots, s.Loose = []Lot{{"A", "2032-01-31", packs}}, []Loose{{"A", "2032-01-31", pieces}}
		v.v01.Seed(ref, "", &s)
	}
	released(5, 0, "")
	released(4, 14, "")
	v.book(v.v01, doctor, actStockIn, metforminDelivery("A", "2032-01", 1, ""))
	released(5, 0, "受潮") // after going back to the released program
	want := []string{"旧版程序登记 A +100 100", "旧版程序登记 A -6 94", "药品入库 A +20 114", "旧版程序登记 A -14 100 受潮"}
	v.expectLedger(1, want...)
	for range rowsShown {
		v.book(v.v01, doctor, actStockIn, metforminDelivery("A", "2032-01", 1, ""))
	}
	v.expectLedger(2, want...)
}

func TestAnImportedBatchIsBookedOnceForEachDeliveryNote(t *testing.T) {
	v := newVillage(t)
	row := StockRow{Name: "盐酸二甲双胍片", Batch: "A", Expires: "2032-01", Quantity: "45", Unit: "片", Cost: "0.155"}
	read := caretest.Show[care.RowPreview](v.v01, doctor, "prescription.preview-stock", row)
	if got := strings.Join(read.Reading, " "); !strings.Contains(got, "2×20 + 5") || !strings.Contains(got, "3.10") {
		t.Errorf("the preview reads %s", got)
	}
	v.v01.Do(doctor, actStockImport, row)
	v.v01.Refused("batch-imported", doctor, actStockImport, row)
	row.Document = "SH-1"
	v.v01.Do(doctor, actStockImport, row)
	v.v01.Refused("batch-imported", doctor, actStockImport, row)
	v.expectShelf("A:4+10")
	row.Batch, row.Place = "B", "v01"
	v.v02.Refused("not-own-stock", colleague, actStockImport, row)
	v.county.Refused("pieces-elsewhere", pharmacist, actStockImport, row)
}

func TestABoxOfVialsIsBookedToTheSingleVial(t *testing.T) {
	v := newVillage(t)
	v.reviseMetformin(func(m *care.Medicine) {
		m.Generic, m.Strength, m.Pack, m.Piece, m.Routes = "注射用头孢曲松钠", "1g", 1, "支", []string{"404"}
	})
	row := StockRow{Name: "注射用头孢曲松钠", Specification: "1g*10支", Batch: "A", Expires: "2032-01", Quantity: "3", Cost: "25"}
	v.v01.Refused("unit-unclear", doctor, actStockImport, row)
	for unit, want := range map[string]string{"盒": "30 支 ¥2.50", "支": " 3 支 ¥25.00"} {
		row.Unit = unit
		read := caretest.Show[care.RowPreview](v.v01, doctor, "prescription.preview-stock", row)
		if got := strings.Join(read.Reading, " "); !strings.HasSuffix(got, want) {
			t.Errorf("by the %s the preview reads %s", unit, got)
		}
	}
	row.Specification = "2g*10支"
	v.v01.Refused("product-unknown", doctor, actStockImport, row)
	v.reviseMetformin(func(m *care.Medicine) { m.Pack = 5 })
	row.Specification = "1g*10支"
	v.v01.Refused("product-unknown", doctor, actStockImport, row)
}

func TestAStrengthInUnitsAloneFindsItsVial(t *testing.T) {
	v := newVillage(t)
	v.reviseMetformin(func(m *care.Medicine) {
		m.Generic, m.Strength, m.Pack, m.Piece, m.Routes = "注射用青霉素钠", "0.96g（160万单位）", 1, "支", []string{"404"}
	})
	row := StockRow{Name: "注射用青霉素钠", Specification: "80万单位", Batch: "A", Expires: "2032-01", Quantity: "3", Unit: "支"}
	v.v01.Refused("product-unknown", doctor, actStockImport, row)
	row.Specification = "160万单位"
	v.v01.Do(doctor, actStockImport, row)
}

func TestAPartialReturnGoesToTheBatchOnThePack(t *testing.T) {
	v := clinic(t)
	v.stock(v.v01, doctor, "v01", "A", 200, 1)
	v.stock(v.v01, doctor, "v01", "B", 400, 3)
	note, _ := v.visit()
	sale := v.v01.Do(doctor, actCheckout, pay(note, "cash")).About.ID
	v.expectPage("prescription/sale", caretest.Show[SalePage](v.v01, doctor, "prescription.sale", saleInput{sale}), `value="0:B"`)
	in := SaleReturn{Sale: sale, Packs: []string{"1"}, Batch: []string{""}, Why: "召回"}
	v.v01.Refused("batch-missing", doctor, actReturnSale, in)
	in.Batch[0] = "0:B"
	v.v01.Do(doctor, actReturnSale, in)
	v.expectShelf("B:3+0")
}

func TestTheNextReceiptKeepsTheSupplierAndTheDeliveryNote(t *testing.T) {
	v := clinic(t)
	in := metforminDelivery("A", "2033-01", 1, "")
	in.Supplier, in.Document = "示例医药", "SH01"
	v.v01.Do(doctor, actStockIn, in)
	for booked, want := range map[bool]string{true: "示例医药SH01", false: ""} {
		page := caretest.Show[stockPage](v.v01, doctor, "prescription.stock", stockInput{Booked: booked})
		kept := ""
		for _, f := range page.Fields {
			kept += f.Value
		}
		if kept != want || (len(page.Booked.Rows) == 1) != booked {
			t.Errorf("booked %t: the form keeps %q below %d rows", booked, kept, len(page.Booked.Rows))
		}
	}
}
