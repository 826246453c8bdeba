package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func TestRefundTaskFollowsABillThatArrivesAfterTheWithdrawal(t *testing.T) {
	c := stockedClinic(t)
	note, err := c.write("person=p1")
	c.must(err)
	c.Settle()
	check := func(want string) (bill billing.Bill) {
		t.Helper()
		c.station.Restore()
		c.Settle()
		c.station.Look(func(r protocol.Reader) error {
			task, _, err := care.Read(r, care.TaskKind, "bill-withdrawn-"+note)
			if err != nil {
				return err
			}
			if task.State != want {
				t.Errorf("the task is %q, want %q", task.State, want)
			}
			bill, _, err = care.Read(r, billing.BillKind, note)
			return err
		})
		return bill
	}
	c.station.Cut()
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "paid": "cash"})
	supervisor := caretest.Staff("q01", care.Supervisor)
	c.County().Do(supervisor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "duplicate"})
	c.Settle()
	sale := check("open").Sales[0]
	c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "重复录入"})
	check("done")
}

func TestAVoidAsksTheCountysPharmacyToReturnItsSale(t *testing.T) {
	for _, holder := range []string{"chart", "patient"} {
		c := newCashDesk(t)
		c.treat("p1")
		c.choose("c1")
		c.collectAtCounty("cash")
		sale := c.sales()[0].ID
		expect := func(state string) {
			t.Helper()
			c.Settle()
			c.County().Look(func(r protocol.Reader) error {
				task, err := care.ReadOrNone(r, care.TaskKind, "sale-withdrawn-"+sale)
				if task.State != state || task.For != care.Pharmacist {
					t.Errorf("held by %s: the task is %+v, want %s", holder, task, state)
				}
				return err
			})
		}
		c.void(c.note, holder)
		expect("open")
		shows(t, c.get(care.Portal, countyDispenser, "/"), "/prescription/sale/"+string(sale))
		c.County().Do(countyDispenser, "prescription.return-sale", prescription.SaleReturn{Sale: sale, All: true, Why: "就诊作废"})
		expect("done")
	}
}
