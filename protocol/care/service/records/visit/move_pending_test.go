package visit_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/correction"
)

func TestAMovedVisitIsNotChargedBeforeItsSalesArrive(t *testing.T) {
	c := moveClinic(t)
	note := c.paidVisit(line(1, atorvastatin, 20, 14))
	moved, err := c.submit(correction.Withdraw, "holder=patient&to=p2&kind=visit-note&id="+string(note))
	c.must(err)
	_, err = c.submit("prescription.checkout", "paid=cash&only=true&note="+string(moved))
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "being-moved" {
		t.Fatalf("charging again: %v", err)
	}
	c.Settle()
	shows(t, fmt.Sprintf("%+v", c.balanceOf(moved)), "Cash:1520")
}

func TestAnOfflineVoidLeadsToOneRefund(t *testing.T) {
	c := moveClinic(t)
	note := c.paidVisit(line(1, atorvastatin, 20, 14))
	c.station.Cut()
	c.void(note, "nobody")
	if b := c.balanceOf(note); b.Charged != 0 || b.ToRefund != 1520 {
		t.Errorf("balance %+v", b)
	}
	page := c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(note)))
	shows(t, page, "应退（元）", "15.20", billing.OrderPath(care.OrderID(billing.BillKind.Ref(note))))
	c.station.Restore()
	c.Settle()
	shows(t, c.doctorsTasks(), "cash-refund", "!bill-withdrawn")
}

func TestAnOfflineVoidOpensTheTaskForABillThatStands(t *testing.T) {
	c := moveClinic(t)
	note := c.paidVisit(line(1, atorvastatin, 20, 14))
	c.station.Cut()
	c.void(note, "chart")
	shows(t, c.doctorsTasks(), "bill-withdrawn")
}
