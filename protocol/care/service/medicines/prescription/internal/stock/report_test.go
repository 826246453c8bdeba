package stock_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/codec/table"
)

const viewReport = "prescription.stock-report"

var accountant = caretest.Staff("f01", care.Finance)

func firstOf(year int, month time.Month) time.Time {
	return time.Date(year, month, 1, 0, 0, 0, 0, care.Zone)
}

func priced(batch, expires string, packs int, cost string) StockDelivery {
	in := confirmed(MetforminDelivery(batch, expires, packs, ""))
	in.Cost = cost
	return in
}

// recounted changes a batch of metformin at v01 from the packs and pieces that the form showed.
func recounted(batch, expires string, packs, pieces int, counted, countedPieces string) Recount {
	lot := StockIn{Place: "v01", Medicine: "metformin", Lot: medicationdispense.Lot{Batch: batch, Expires: expires, Packs: packs}}
	return Recount{Stocktake{lot, counted, "盘点"}, pieces, countedPieces}
}

// reportRows gives each row's columns that have an amount, as "heading quantity amount".
func reportRows(t screen.Table) (rows []string) {
	for _, row := range t.Rows {
		var figures []string
		for i, c := range row.Cells {
			if name, _, is := strings.Cut(t.Columns[i].Label, "数量"); is && c.More != nil {
				figures = append(figures, name+" "+c.Text+" "+c.More[0].Text)
			}
		}
		rows = append(rows, strings.Join(figures, ", "))
	}
	return rows
}

func expectReport(t *testing.T, at *caretest.Site, who care.Actor, month string, place care.ID, want ...string) ReportPage {
	t.Helper()
	page := caretest.Show[ReportPage](at, who, viewReport, object{"month": month, "place": place})
	if got := reportRows(page.Table); !slices.Equal(got, want) {
		t.Errorf("%s of %q is %q, want %q", month, place, got, want)
	}
	return page
}

func TestEveryMovementTypeHasItsColumn(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := 0
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range regexp.MustCompile(`MovementType += "([a-z-]+)"`).FindAllStringSubmatch(string(source), -1) {
			declared++
			if _, has := ColumnsOfType[MovementType(found[1])]; !has {
				t.Errorf("columnsOfType lacks %s", found[1])
			}
		}
	}
	if declared != len(ColumnsOfType) {
		t.Errorf("%d types are declared, and %d have a column", declared, len(ColumnsOfType))
	}
}

func TestMonthsBalanceToThePieceAndTheFen(t *testing.T) {
	v := Clinic(t)
	const expires = "2032-01-31"
	book(v, v.V01, Doctor, ActStockIn, priced("A", expires, 5, "3.33"))
	in := tablets(v, 11, "")
	v.V01.Cut()
	sale := book(v, v.V01, Doctor, counter.ActCheckout, in)
	book(v, v.V01, Doctor, "prescription.return-sale", counter.SaleReturn{Sale: sale, Pieces: []string{"4"}, Why: "不用了"})
	book(v, v.V01, Doctor, "prescription.stocktake", recounted("A", expires, 4, 13, "4", "10"))
	v.At(firstOf(2030, 2).Add(-2 * time.Second))
	book(v, v.V01, Doctor, ActStockIn, priced("B", expires, 2, "9.99"))
	wrong := lastReceipt(v, v.V01, Doctor)
	const january = "入库 140 36.63, 退药 4 0.66, 发药 11 1.83, 损耗 3 0.49, 期末 130 34.97"
	expectReport(t, v.V01, Doctor, "", "", january)

	book(v, v.V01, Doctor, ActStockIn, priced("A", expires, 1, "4.00")) // at midnight, which is January in UTC
	book(v, v.V01, Doctor, ActReverseReceipt, ReceiptReversal{wrong, "写错了"})
	book(v, v.V01, Doctor, "prescription.stocktake", recounted("A", expires, 5, 10, "5", "12"))
	v.At(firstOf(2030, 4))
	book(v, v.V01, Doctor, "prescription.stocktake", recounted("A", expires, 5, 12, "0", ""))
	v.At(firstOf(2030, 5))
	expectAll := func(at *caretest.Site, who care.Actor) {
		expectReport(t, at, who, "2029-12", "")
		expectReport(t, at, who, "2030-01", "", january)
		expectReport(t, at, who, "2030年2月", "", "期初 130 34.97, 入库 -20 -15.98, 盘盈 2 0.33, 期末 112 19.32")
		expectReport(t, at, who, "2030-03", "", "期初 112 19.32, 期末 112 19.32")
		expectReport(t, at, who, "2030-04", "", "期初 112 19.32, 损耗 112 19.32")
		expectReport(t, at, who, "2030-05", "")
	}
	expectAll(v.V01, Doctor)
	v.V01.Restore()
	v.Settle()
	expectAll(v.County, accountant)
	v.V01.ShowRefused("bad-month", Doctor, viewReport, object{"month": "2030-06"})
	v.V01.ShowRefused("bad-month", Doctor, viewReport, object{"month": "上个月"})
	v.V01.ShowRefused("bad-month", Doctor, viewReport, object{"month": "0001-01"})
}

func TestReversingAnEarlierReceiptOfABatchAdjustsItsCost(t *testing.T) {
	v := Clinic(t)
	book(v, v.V01, Doctor, ActStockIn, priced("A", "2032-01", 1, "2.00"))
	first := lastReceipt(v, v.V01, Doctor)
	book(v, v.V01, Doctor, ActStockIn, priced("A", "2032-01", 2, "4.00"))
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 10, ""))
	book(v, v.V01, Doctor, ActReverseReceipt, ReceiptReversal{first, "写错了"})
	expectReport(t, v.V01, Doctor, "", "", "入库 40 8.00, 发药 10 1.00, 调整 0 -1.00, 期末 30 6.00")
}

func TestAnUnknownCostIsNotZero(t *testing.T) {
	v := Clinic(t)
	book(v, v.V01, Doctor, ActStockIn, priced("A", "2031-01", 1, ""))
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, ""))
	table := expectReport(t, v.V01, Doctor, "", "", "入库 20 未知, 发药 5 未知, 期末 15 未知").Table
	if totals := table.Controls.Totals; len(totals) != 1 {
		t.Errorf("unknown costs have the totals %v", totals)
	}
	book(v, v.V01, Doctor, ActStockIn, priced("B", "2032-01", 1, "3.00"))
	gift := priced("G", "2032-01", 1, "0")
	gift.Medicine = "vitamin-c"
	book(v, v.V01, Doctor, ActStockIn, gift)
	table = expectReport(t, v.V01, Doctor, "", "", "入库 40 3.00, 发药 5 未知, 期末 35 3.00", "入库 100 0.00, 期末 100 0.00").Table
	remarks := len(table.Columns) - 1
	if table.Rows[0].Cells[remarks].Mark == nil || table.Rows[1].Cells[remarks].Mark != nil {
		t.Errorf("only the first row lacks a cost: %+v", table.Rows)
	}
	if warnings := table.Controls.Warnings; !strings.Contains(warnings[0].Title, "未填进价") {
		t.Errorf("the totals are qualified by %v", warnings)
	}
}

func TestAMissingCostIsAddedLater(t *testing.T) {
	v := Clinic(t)
	book(v, v.V01, Doctor, ActStockIn, priced("A", "2031-01", 1, ""))
	receipt := lastReceipt(v, v.V01, Doctor)
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, ""))
	v.Settle()
	v.At(firstOf(2030, time.February))
	offered := func(at *caretest.Site, who care.Actor, id care.ID) bool {
		return caretest.Show[ReceiptPage](at, who, "prescription.receipt", ReceiptInput{Receipt: id}).CostFields != nil
	}
	if !offered(v.V01, Doctor, receipt) || offered(v.County, Pharmacist, receipt) {
		t.Error("only the site that booked the receipt should be offered the form")
	}
	v.County.Refused("booked-elsewhere", Pharmacist, ActCostReceipt, ReceiptCost{receipt, "4.00"})
	for _, wrong := range []string{"", " ", "-1", "四元"} {
		v.V01.Refused("cost-wrong", Doctor, ActCostReceipt, ReceiptCost{receipt, wrong})
	}
	for _, cost := range []string{"40.00", "4.00"} { // a slip, and its correction
		book(v, v.V01, Doctor, ActCostReceipt, ReceiptCost{receipt, cost})
	}
	v.Settle()
	expectReport(t, v.County, accountant, "2030-01", "v01", "入库 20 4.00, 发药 5 1.00, 期末 15 3.00")

	book(v, v.V01, Doctor, ActStockIn, priced("B", "2032-01", 1, "3.00"))
	v.V01.Refused("cost-stated", Doctor, ActCostReceipt, ReceiptCost{lastReceipt(v, v.V01, Doctor), "4.00"})
}

func TestAReportTooLargeForAPageIsOfferedAsWorkbooks(t *testing.T) {
	v := Clinic(t)
	book(v, v.V01, Doctor, ActStockIn, priced("A", "2031-01", 1, "3.00"))
	v.Settle()
	for n := range 10_000 {
		medicine := care.ID("m" + strconv.Itoa(n))
		v.County.Seed(StockRef("v01", medicine, protocol.County), "", &Stock{Place: "v01", Medicine: "metformin", At: v.Now()})
	}
	page := caretest.Show[ReportPage](v.County, accountant, viewReport, object{})
	if page.Refused == nil || len(page.Workbooks) != 2 {
		t.Fatalf("the page is refused with %+v, and offers %+v", page.Refused, page.Workbooks)
	}
	file := caretest.Show[care.File](v.County, accountant, viewReport, object{"export": true})
	sheets, err := table.Read(file.Data)
	if got := fmt.Sprint(sheets, err); !strings.Contains(got, "二甲双胍") {
		t.Errorf("the workbook has %s", got)
	}
}

func TestAHerbIsValuedByTheKilogram(t *testing.T) {
	v, _ := Herbalist(t)
	in := priced("H", "2032-01", 500, "38.50/kg")
	in.Medicine = "herb-1"
	book(v, v.V01, Doctor, ActStockIn, in)
	count := recounted("H", "2032-01-31", 500, 0, "493", "")
	count.Medicine = in.Medicine
	book(v, v.V01, Doctor, "prescription.stocktake", count)
	expectReport(t, v.V01, Doctor, "", "", "入库 500 19.25, 损耗 7 0.27, 期末 493 18.98")
}

func TestABatchThatLapsesIsLostInThatMonth(t *testing.T) {
	v := Clinic(t)
	book(v, v.County, Pharmacist, ActStockIn, priced("A", "2030-06-15", 2, "3.00"))
	v.Settle()
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 10, ""))
	v.At(firstOf(2031, 8))
	for _, at := range []struct {
		site *caretest.Site
		who  care.Actor
	}{{v.V01, Doctor}, {v.County, Pharmacist}, {v.V01, Doctor}} { // each site's next posting drops the batch from its balance
		expectReport(t, v.V01, Doctor, "2030-01", "", "入库 40 6.00, 发药 10 1.50, 期末 30 4.50")
		expectReport(t, v.V01, Doctor, "2031-05", "", "期初 30 4.50, 期末 30 4.50")
		expectReport(t, v.V01, Doctor, "2031-06", "", "期初 30 4.50, 损耗 30 4.50")
		expectReport(t, v.V01, Doctor, "2031-07", "")
		book(v, at.site, at.who, ActStockIn, priced("B", "2033-01", 1, "3.00"))
		v.Settle()
	}
}

func TestABalanceRevisedWithoutAMovementIsAnAdjustment(t *testing.T) {
	v := Clinic(t)
	released := Stock{Place: "v01", Medicine: "metformin", At: v.Now(), Lots: []medicationdispense.Lot{{Batch: "A", Expires: "2032-01-31", Packs: 5}}}
	v.V01.Seed(StockRef("v01", "metformin", "v01"), "", &released)
	v.At(firstOf(2030, 2))
	expectReport(t, v.V01, Doctor, "2030-01", "", "调整 100 未知, 期末 100 未知")
	expectReport(t, v.V01, Doctor, "2030-02", "", "期初 100 未知, 期末 100 未知")
}

func TestTransfersAreReportedAtBothEnds(t *testing.T) {
	for _, node := range []protocol.Site{"", "t1"} {
		w := newTownship(t, node)
		in := priced("A", "2032-01", 10, "3.00")
		in.Place = "t1"
		book(w.Village, w.source, storekeeper, ActStockIn, in)
		in.Place = "v02"
		book(w.Village, w.V02, Colleague, ActStockIn, in)
		w.order()
		id := w.issue(5)
		book(w.Village, w.V01, Doctor, actAnswer, answer(id, "arrival", 3))
		w.Settle()
		book(w.Village, w.source, storekeeper, actAnswer, answer(id, "return", 2))
		w.Settle()
		const source, village = "入库 200 30.00, 调出 60 9.00, 期末 140 21.00", "调入 60 9.00, 期末 60 9.00"
		expectReport(t, w.source, storekeeper, "", "t1", source)
		expectReport(t, w.County, storekeeper, "", "", source, village)
		expectReport(t, w.County, Doctor, "", "v02", village)
		w.County.ShowRefused("other-employer", storekeeper, viewReport, object{"place": "v02"})
		expectReport(t, w.County, accountant, "", "", source, village, "入库 200 30.00, 期末 200 30.00")
		places := caretest.Show[ReportPage](w.County, accountant, viewReport, object{"of": "places"}).Table
		totals := places.Controls.Totals
		if len(places.Rows) != 3 || totals[len(totals)-1].Value != "60.00" {
			t.Errorf("%d places have the totals %v", len(places.Rows), totals)
		}
		if rows := caretest.Show[ReportPage](w.County, accountant, viewReport, object{"of": "places", "township": "t1"}).Table.Rows; len(rows) != 2 {
			t.Errorf("the township has %d places", len(rows))
		}
		w.County.Look(func(r protocol.Reader) error {
			places := []Pharmacy{{ID: "t1"}, {ID: "v01"}}
			for limits, fits := range map[[2]int]bool{{2, 4}: true, {1, 4}: false, {2, 3}: false} {
				if err := NeedReportFits(r, places, ReportMonth{}, limits[0], limits[1]); care.IsRefusal(err) == fits {
					t.Errorf("with the limits %v: %v", limits, err)
				}
			}
			return nil
		})
	}
}

func TestANodeLeavesTheMonthsBeforeItsHandOverToThePortal(t *testing.T) {
	w := newTownship(t, "t1")
	shared := Receipt{Place: "t1", Medicine: "metformin", Lot: medicationdispense.Lot{Batch: "A", Packs: 1}, At: w.Now()}
	w.source.Seed(protocol.Ref{Kind: KindReceipt, ID: "shared"}, "", &shared)
	w.Advance(Day)
	w.Stock(w.source, storekeeper, "t1", "B", 400, 1)
	w.At(firstOf(2030, 2))
	if page := expectReport(t, w.source, storekeeper, "2030-01", ""); page.Refused == nil {
		t.Error("the month of the hand-over is shown as empty")
	}
	w.source.ShowRefused("ledger-in-portal", storekeeper, viewReport, object{"month": "2030-01", "export": true})
	expectReport(t, w.source, storekeeper, "2030-02", "", "期初 20 未知, 期末 20 未知")
}

func TestTheCountyNamesStationsThatHaveNotUploadedTheMonth(t *testing.T) {
	v := Clinic(t)
	v.At(firstOf(2030, 2).Add(time.Hour))
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) {
		return map[protocol.Site]time.Time{"v01": v.Now(), "v02": v.Now().Add(-2 * time.Hour)}, nil
	}
	if err := (&payment.Aggregator{Store: v.County.Model, Synced: synced}).CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	for place, want := range map[care.ID]string{"": "竹溪村卫生站", "v02": "竹溪村卫生站", "v01": ""} {
		named := ""
		for _, warning := range expectReport(t, v.County, Pharmacist, "2030-01", place).Table.Controls.Warnings {
			named += warning.Text
		}
		if named != want {
			t.Errorf("the report of %q names %q", place, named)
		}
	}
}
