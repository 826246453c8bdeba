package payment

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestAnEmptyBillIsNotListed(t *testing.T) {
	c := newVisit(t)
	c.station.Seed(billing.BillKind.Ref("visit1"), c.patient.ID, &billing.Bill{Person: c.patient.ID, Place: "v01", Site: "v01", At: c.World.Now()})
	if rows := caretest.Show[service.MinePage](c.station, c.patient, "payment.mine", nil).Rows; len(rows) > 0 {
		t.Errorf("the resident's list has %+v", rows)
	}
	person := care.AboutPerson{Person: c.patient.ID}
	if rows := caretest.Show[service.Tables](c.station, villageDoctor, "payment.person", person)[0].Rows; len(rows) > 0 {
		t.Errorf("the desk's list has %+v", rows)
	}
}

func TestTheTillSaysWhatItClearsOfAnEarlierClose(t *testing.T) {
	c := newVisit(t)
	want := func(label, amount string) {
		t.Helper()
		var got []string
		for _, row := range c.till().Takings.Rows {
			got = append(got, row.Cells[0].Text+row.Cells[1].Text)
		}
		says(t, fmt.Sprintf("%q", got), `"`+label+amount+`"`)
	}
	closeTill := func() {
		till := c.till()
		c.station.Do(villageDoctor, "payment.close-till", service.Count{Entries: till.Count, Counted: till.Payers.Cash.Signed()})
	}
	c.checkout(billing.Tender{Paid: billing.SoldOnAccount})
	want("未缴（元）", "61.00")
	closeTill()

	c.tender(service.TenderInput{Shown: 6100, Paid: billing.SoldCash})
	want("冲减以前的未缴（元）", "-61.00")
	c.station.Do(villageDoctor, "payment.await-insurance", service.Deferral{Order: c.sale.Sale.Order, Shown: 6100, Authorised: true})
	c.run()
	want("待退（元）", "-46.40")
	closeTill()

	c.tender(service.TenderInput{Shown: 4640, Refund: true, Paid: billing.SoldCash})
	want("冲减以前的待退（元）", "46.40")
}
