package stock_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	sheet "xiangyi/protocol/codec/table"
)

func advanceDays(v *Village, days int) { v.Advance(time.Duration(days)*24*time.Hour - time.Minute) }

// expectForecast compares metformin's days of supply and status on the station's page, and its row in the order list.
func expectForecast(v *Village, days, status, order string) {
	v.T.Helper()
	page := caretest.Show[ListPage](v.V01, Doctor, "prescription.stock", nil)
	cells := page.Table.Rows[0].Cells
	if got := strings.TrimSpace(cells[6].Text + " " + cells[6].Note); got != days || cells[5].Mark.Text != status {
		v.T.Errorf("the page says %q and %q, want %q and %q", got, cells[5].Mark.Text, days, status)
	}
	if page.TooNew != (days == "—") {
		v.T.Errorf("with %q days, the page explains the dash: %t", days, page.TooNew)
	}
	var got string
	file := caretest.Show[care.File](v.V01, Doctor, "prescription.order-list", nil)
	err := sheet.Scan(file.Data, sheet.Limits{Rows: 9, Columns: 9, Unpacked: sheet.MaxUnpacked}, func(name string, r sheet.Row) {
		if name == "订货单" && r.Line > 1 {
			got += fmt.Sprint(r.Cells[3:])
		}
	})
	if err != nil {
		v.T.Fatal(err)
	}
	if got != order {
		v.T.Errorf("the order list has %s, want %s", got, order)
	}
	if (order != "") != (len(page.Shortages.Rows) == 1) {
		v.T.Errorf("the page lists the shortages %v", page.Shortages.Rows)
	}
}

func TestDaysOfSupplyFollowNetUseAndUsableBatches(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 2) // 20 tablets a pack
	first, second, third := tablets(v, 10, ""), tablets(v, 10, ""), tablets(v, 10, "")
	v.V01.Cut()
	book(v, v.V01, Doctor, counter.ActCheckout, first)
	expectForecast(v, "—", "有药", "")
	book(v, v.V01, Doctor, counter.ActCheckout, second)
	sale := book(v, v.V01, Doctor, counter.ActCheckout, third)
	book(v, v.V01, Doctor, "prescription.return-sale", counter.SaleReturn{Sale: sale, Pieces: []string{"5"}, Why: "不用了"})

	advanceDays(v, 10) // 25 tablets in 10 days; 30 days need 75
	expectForecast(v, "6", "即将用完", "[3 盒 6 15 25 片]")

	v.Stock(v.V01, Doctor, "v01", "B", 900, 50)
	expectForecast(v, "406", "有药", "")
	book(v, v.V01, Doctor, "prescription.stop-batch", BatchDecision{"v01", "metformin", "B", "召回"})
	expectForecast(v, "6", "已停售", "[3 盒 6 15 25 片]")

	v.Stock(v.V01, Doctor, "v01", "C", 3, 50) // serves today and three more days
	expectForecast(v, "10", "已停售", "[3 盒 10 1015 25 片]")

	advanceDays(v, 21)
	expectForecast(v, "近 30 天无用量", "已过期，请报损", "")
}

func TestAnEmptyShelfIsOrderedAtTheRateBeforeItRanOut(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 1)
	first, second := tablets(v, 10, ""), tablets(v, 10, "")
	v.V01.Cut()
	book(v, v.V01, Doctor, counter.ActCheckout, first)
	book(v, v.V01, Doctor, counter.ActCheckout, second)
	expectForecast(v, "—", "缺货", "[ 盒 0 0 20 片]")
	advanceDays(v, 25) // 20 tablets in the least period of 7 days
	expectForecast(v, "0 发药次数少，仅供参考", "缺货", "[5 盒 0 0 20 片]")
	advanceDays(v, 6)
	expectForecast(v, "近 30 天无用量", "缺货", "[ 盒 0 0 0 片]")
}
