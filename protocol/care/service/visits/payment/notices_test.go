package payment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestMessagesAndReceiptStateEachAmount(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayInsurance))
	f.report(f.start(f.v01, billing.PayWeChat))
	says := func(slip string, rows ...string) {
		t.Helper()
		if got := f.invoice(f.v01).SlipWords(); got != slip {
			t.Errorf("a slip says %q, want %q", got, slip)
		}
		page := fmt.Sprint(caretest.Show[OrderPage](f.v01, anna, "payment.order", orderInput{Order: order}).Summary.Rows)
		for _, row := range rows {
			if !strings.Contains(page, row) {
				t.Errorf("the receipt lacks %q: %s", row, page)
			}
		}
	}
	says("已缴 10.00 元")
	if got := f.invoice(f.v01).ToInsurer(); got != 700 {
		t.Errorf("%d would go back to the insurer", got)
	}
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	says("打印时还在退 10.00 元", "退款中（元） 10.00")
	f.endRefunds(billing.RefundDone, 700, 300)
	says("已退 10.00 元", "已退合计（元） 10.00", "其中退回医保（元） 7.00", "其中退给本人（元） 3.00")

	var texts []string
	f.county.Look(func(r protocol.Reader) error {
		q := care.NoticesByPerson.For(anna.ID)
		notices, err := care.All(r, care.NoticeKind, q)
		for _, n := range notices {
			texts = append(texts, n.Value.Text)
		}
		return err
	})
	slices.Sort(texts)
	want := []string{
		"医保已经为您支付 7.00 元，可以在“缴费和退款”里查看。",
		"您的 3.00 元缴费已经收到，可以在“缴费和退款”里查看。",
		"您的医保结算已撤销，医保付的 7.00 元已经退回医保。",
		"您的退款 3.00 元已经原路退回，请留意到账。",
	}
	if !slices.Equal(texts, want) {
		t.Errorf("messages: %q", texts)
	}
}
