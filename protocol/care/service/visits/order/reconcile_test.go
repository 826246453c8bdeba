package order_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
	"xiangyi/protocol/proof"
)

// publishHead does what the leader of a restored county does at its start, and then hourly.
func (f *fixture) publishHead(epoch protocol.Cursor, restored time.Time) {
	statement := proof.Restored{At: restored, From: proof.Head{At: restored.Add(-time.Hour)}}
	f.county.Seed(protocol.HeadRef(epoch), "", &protocol.PublishedHead{Restored: []proof.Restored{statement}})
	f.Settle()
}

func TestRestoreAsksEachHospitalToReconcile(t *testing.T) {
	f := setUp(t)
	expect := func(who care.Actor, want int) {
		t.Helper()
		got := 0
		if p := caretest.Show[order.Office](f.county, who, "order.reconciliation", form{}); p.Notice != nil {
			got = len(p.Tables[0].Rows)
		}
		home := fmt.Sprint(caretest.Show[*staffhome.Page](f.county, who, "today.waiting", form{}))
		if got != want || strings.Contains(home, "备份") != (want > 0) {
			t.Fatalf("%s has %d to reconcile, want %d; home page: %s", who.ID, got, want, home)
		}
	}
	id := f.order(f.county, anna, glucose)
	f.county.Seed(protocol.HeadRef(0), "", &protocol.PublishedHead{})
	f.publishHead(1, f.Now().AddDate(0, -1, 0))
	expect(supervisor, 0)

	f.county.Model.SetClock(protocol.ClockState{Frozen: true})
	f.publishHead(2, f.Now())
	expect(supervisor, 2)
	expect(doctor, 1)
	done := form{"org": "c1", "log": protocol.LogName(2)}
	f.county.Refused("stations-awaited", doctor, "order.reconcile", done)
	f.county.Do(anna, "order.cancel", form{"id": id})
	f.expect(id, servicerequest.Cancelled)
	if slot := read[order.Slot](f.county, order.KindSlot, "c1.laboratory-203001170900"); slot.Taken != 1 {
		t.Errorf("a count that stations may yet return was changed to %d", slot.Taken)
	}

	f.county.Model.SetClock(protocol.ClockState{})
	f.county.Refused("other-hospital", township, "order.reconcile", done)
	f.county.Do(doctor, "order.reconcile", done)
	f.publishHead(2, f.Now())
	expect(doctor, 0)
	expect(supervisor, 1)
	f.publishHead(3, f.Now())
	expect(doctor, 1)
	expect(township, 2)
}

func TestReconcileInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	f := setUp(t)
	f.publishHead(1, f.Now())
	d := pagetest.On(care.Portal, screen.English)
	b := f.serve(webtest.Browser(t, 800, 600), d, doctor)
	b.Open("/order/reconcile")
	b.Check("reconcile", "", "restored from a backup")
	if b.do("reconcile"); strings.Contains(b.Text(), "restored from a backup") {
		t.Error("the warning stays")
	}
	b.Check("reconciled", "", "No orders to reconcile")
}
