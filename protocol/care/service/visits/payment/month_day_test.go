package payment

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
)

func (f *monthFixture) homeTakings() (item parts.KeyFigure) {
	f.county.Look(func(r protocol.Reader) error {
		figures, err := keyFigures(care.NewLook(r, care.Actor{}))
		if err == nil {
			item = figures.Items[0]
		}
		return err
	})
	return item
}

func TestEachDayHasItsOwnMoney(t *testing.T) {
	f := setUpMonth(t)
	f.sell("a", 2000)
	first := f.pay("a", billing.PayCash, 400)
	f.pay("a", billing.PayQR, 100)
	prepaid := f.pay("b", billing.PayWeChat, 600)
	f.count()
	f.expect("2030-01-20", "县级收款 微信支付 taken 6.00; 现金 taken 4.00; 收款码 taken 1.00")

	f.on(time.January, 21) // midnight in China is still the 20th in UTC
	f.pay("a", billing.PayCash, 500)
	f.refund(first, billing.RefundDone, 300)
	f.sell("b", prepaid.Fen)
	f.count()
	f.expect("2030-01-20", "现金 taken 4.00; 收款码 taken 1.00; 微信支付 taken 6.00")
	f.expect("2030-01-21", "现金 taken 5.00; 现金 refunded 3.00")
	f.expect("2030-01-22", "")
	f.expect(january, "debt 13.00; 现金 taken 9.00; 现金 refunded 3.00; 收款码 taken 1.00; 微信支付 taken 6.00")

	rows, _ := f.export("2030-01-21").GetRows(dayTitle)
	if got, want := fmt.Sprint(rows[0], rows[3]), "[机构 支付方式 收款 退款 净收款 医保应收 欠款核销 现金长短款] [=East 合计 5 3 2 0 0 0]"; got != want {
		t.Errorf("the workbook has %s, want %s", got, want)
	}
	f.county.ShowRefused("bad-month", officer, "payment.month", periodInput{Month: "2030-01-32"})
}

func TestHomeTakingsOpenTheDayAndAgreeWithIt(t *testing.T) {
	f := setUpMonth(t)
	f.pay("yesterday", billing.PayCash, 5000)
	f.on(time.January, 21)
	f.pay("a", billing.PayCash, 1000)
	f.pay("b", billing.PayInsurance, 1000)
	f.refund(f.pay("c", billing.PayQR, 700), billing.RefundDone, 200)
	f.refund(f.pay("d", billing.PayAlipay, 300), billing.RefundManual, 300)
	if got := f.homeTakings(); got.Value != "" || got.Note != stillCounting {
		t.Errorf("before the records are counted: %+v", got)
	}
	f.count()
	home := f.homeTakings()
	day := f.open(home.Path)
	if net := day.Table.Rows[0].Cells[4].Text; home.Value != "15.00" || net != home.Value || day.Month != "2030-01-21" {
		t.Errorf("the home page has %s, and the table of %s has %s; want 15.00", home.Value, day.Month, net)
	}
}

func TestADayNamesStationsOutOfContactAndCountsThemLater(t *testing.T) {
	f := setUpMonth(t)
	f.synced["v01"] = f.Now()
	f.count()
	f.v01.Cut()
	f.pay("a", billing.PayCash, 600)
	f.on(time.January, 21)
	f.count()
	if got, want := f.warnings("2030-01-20"), "以下卫生站目前没有同步，数字可能不全=East;"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	f.v01.Restore()
	f.synced["v01"] = f.Now()
	f.count()
	f.expect("2030-01-20", "现金 taken 6.00")
	f.on(time.January, 22)
	f.synced["v01"] = f.Now()
	f.count()
	if got := f.warnings("2030-01-21"); got != "" {
		t.Errorf("a day without money warns: %s", got)
	}
}

func TestOrdersPaidOverManyDaysFitTheirChanges(t *testing.T) {
	f := setUpMonth(t)
	for day := 1; day <= 22; day++ {
		f.on(time.February, day)
		for _, order := range strings.Fields("a b c d e f") {
			f.pay(care.ID(order), billing.PayCash, 100)
		}
	}
	f.count()
	f.expect("2030-02-22", "现金 taken 6.00")
	if got := f.open(monthPath + "?month=" + february).Table.Rows[0].Cells[2].Text; got != "132.00" {
		t.Errorf("the month has %s, want 132.00", got)
	}
}
