package payment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestTenderTakesAndRefundsInPartsByAnyMethod(t *testing.T) {
	f := setUp(t)
	f.v01.Cut()
	for _, c := range []struct {
		code protocol.Code
		in   TenderInput
	}{
		{"paid-missing", TenderInput{}},
		{"paid-missing", TenderInput{Paid: "wechat"}},
		{"cash-wrong", TenderInput{Paid: "cash", Amount: "10.01"}},
		{"cash-wrong", TenderInput{Paid: "cash", Amount: "0"}},
		{"cash-wrong", TenderInput{Paid: "cash", Amount: "-1"}},
		{"method-unclear", TenderInput{Paid: "cash", Reason: "困难户"}},
		{"no-debt", TenderInput{Paid: "write-off", Reason: "困难户"}},
		{"nothing-to-return", TenderInput{Paid: "cash", Refund: true}},
	} {
		c.in.Order, c.in.Shown = order, 1000
		f.v01.Refused(c.code, doctor, "payment.tender", c.in)
	}
	part := TenderInput{Order: order, Shown: 1000, Paid: "qr", Amount: "7"}
	f.v01.Do(doctor, "payment.tender", part)
	f.v01.Refused("amount-changed", doctor, "payment.tender", part)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 300, Paid: "cash"})

	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.v01.Refused("cash-wrong", doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Refund: true, Paid: "terminal"})
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Refund: true, Paid: "cash", Amount: "8"})
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 200, Refund: true, Paid: "qr"})
	till := caretest.Show[TillPage](f.v01, doctor, "payment.till", nil)
	if till.Payers != (billing.Balance{Cash: -500, QR: 500}) || till.Entries.Rows[0].Cells[1].Text != "石大妹" {
		t.Errorf("the close has %+v and %+v", till.Payers, till.Entries.Rows)
	}
	f.v01.Do(doctor, "payment.close-till", Count{Entries: till.Count, Counted: "-5"})
	if got := caretest.Show[Tables](f.v01, doctor, "payment.till-history", nil)[1].Rows[0].Cells[1].Text; got != "-5.00" {
		t.Errorf("the history has %s in cash", got)
	}
	f.v01.Restore()
	f.expect(billing.OrderRefunded, 0, 1000)
}

func TestAWriteOffYieldsToMoneyTakenMeanwhile(t *testing.T) {
	f := setUp(t)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Paid: "cash", Amount: "4"})
	f.setVisit(f.v01, appointment.Seen, 1000)
	f.v01.Cut()
	f.county.Do(officer, "payment.resolve", Resolution{Difference: f.difference(Underpaid), Note: "困难户"})
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 600, Paid: "cash", Amount: "5"})
	f.v01.Restore()
	f.Settle()
	if got := f.invoice(f.v01).ByPayer(); got != (billing.Balance{Charged: 1000, Cash: 900, WrittenOff: 100}) {
		t.Errorf("the balance is %+v", got)
	}
}

func TestMonthlyClaimCountsACancellationInItsOwnMonth(t *testing.T) {
	f := setUpMonth(t)
	before := f.Now().AddDate(0, 0, -40).In(care.Zone)
	claim := Claim{InstitutionName: "青石村卫生站", Settlement: Settlement{Fund: 500, Account: 300}, Settled: before, Cancelled: f.Now()}
	f.county.Seed(ClaimRef("P1"), anna.ID, &claim)
	f.count()
	for month, want := range map[string]string{before.Format(monthLayout): "8.00", "": "-8.00"} {
		rows := caretest.Show[ClaimsPage](f.county, officer, "payment.claims", periodInput{Month: month}).Table.Rows
		if got := rows[0].Cells[6].Text; got != want {
			t.Errorf("month %q: %s, want %s", month, got, want)
		}
	}
}
