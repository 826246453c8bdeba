package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// wantRemainderHeld checks that the counter neither lists a visit's remainder nor hands it out.
func (c *clinic) wantRemainderHeld(note care.ID, code string) {
	c.t.Helper()
	shows(c.t, c.get(care.Desk, doctor, "/prescription/counter"), "!/prescription/checkout/")
	_, err := c.submit("prescription.checkout", "paid=cash&note="+string(note))
	if no, refused := protocol.AsRefusal(err); !refused || string(no.Code) != code {
		c.t.Fatalf("handing out the remainder: %v, want %s", err, code)
	}
}

func TestAMovedRemainderWaitsForSignatureAndReview(t *testing.T) {
	c := moveClinic(t)
	policy := prescription.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"atorvastatin"}}
	c.County().Do(supervisor, "prescription.offline-policy", policy)
	c.Settle()
	c.station.Cut()
	note := c.review(onWrongChart + "&rx.why=病情稳定" + line(1, atorvastatin, 20, 28)).Note
	c.signVisit(note)
	c.payCash(note, "&verified=已核实")
	moved := c.move(note, "holder=patient")
	c.wantRemainderHeld(moved, "not-signed")

	c.signVisit(moved)
	c.wantRemainderHeld(moved, "remainder-unreviewed")

	c.station.Restore()
	c.pharmacistApproves(moved)
	c.payCash(moved, "")
}

func TestAMovedCourseContinuesOnceItIsSigned(t *testing.T) {
	c := orderClinic(t)
	c.registerRightPatient()
	note, rx := c.approvedBag("", chart.SkinNegative)
	c.payCash(note, dayOfBags)
	c.giveFirstDay(rx)
	c.Advance(time.Minute)
	moved := c.move(note, "holder=patient")
	c.wantRemainderHeld(moved, "not-signed")

	c.signVisit(moved)
	c.payCash(moved, dayOfBags)
}
