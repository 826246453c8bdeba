package stock_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

const actStop, actResume = "prescription.stop-batch", "prescription.resume-batch"

func batchA(place care.ID) BatchDecision {
	return BatchDecision{place, "metformin", "A", "厂家召回"}
}

func expectStopped(v *Village, at *caretest.Site, place care.ID, want bool) {
	v.T.Helper()
	v.Settle()
	at.Look(func(r protocol.Reader) error {
		p, err := FindPharmacy(r, place)
		if err != nil {
			return err
		}
		s, err := p.Shelf(r, "metformin")
		if err != nil {
			return err
		}
		if s.Stopped("A") != want {
			v.T.Errorf("batch A is stopped at %s: %t", place, !want)
		}
		return nil
	})
}

func TestATownshipsStopFollowsItsTransfers(t *testing.T) {
	for name, inTransit := range map[string]bool{"in transit": true, "arrived": false} {
		t.Run(name, func(t *testing.T) {
			withAndWithoutNode(t, func(t *testing.T, w *township) {
				id := w.issue(4)
				if inTransit {
					book(w.Village, w.source, storekeeper, actStop, batchA("t1"))
					w.Settle()
				}
				book(w.Village, w.V01, Doctor, actAnswer, answer(id, "arrival", 4))
				if w.Settle(); !inTransit {
					book(w.Village, w.source, storekeeper, actStop, batchA("t1"))
				}
				expectStopped(w.Village, w.V01, "v01", true)
				expectStopped(w.Village, w.V02, "v02", false)
				ledger := caretest.Show[LotsPage](w.V01, Doctor, "prescription.lots", LotsInput{Medicine: "metformin"}).Ledger
				for _, row := range ledger.Rows {
					if by := row.Cells[5].Text; by == "" || by == "prescription" {
						t.Errorf("%s is by %q, want a person or the place that stopped it", row.Cells[1].Text, by)
					}
				}
				sale := tablets(w.Village, 5, "")
				w.V01.Refused("stock-short", Doctor, counter.ActCheckout, sale)
				w.V01.Refused("not-stopped-here", Doctor, actResume, batchA("v01"))
				w.County.Refused("not-stopped-here", Pharmacist, actResume, batchA("v01"))
				w.ExpectShelf("A:4+0")

				book(w.Village, w.source, storekeeper, actResume, batchA("t1"))
				expectStopped(w.Village, w.V01, "v01", false)
				w.V01.Do(Doctor, counter.ActCheckout, sale)
			})
		})
	}
}

func TestAStopFollowsTheBatchThroughTwoTransfers(t *testing.T) {
	w := newTownship(t, "")
	hospital, sender := w.Station("n2"), caretest.Staff("h-y", care.Pharmacist)
	w.County.Seed(care.OrganisationKind.Ref("h2"), "", &care.Organisation{Name: "县中医院", Type: "county-hospital", Site: "n2"})
	w.County.Seed(care.StaffKind.Ref(sender.ID), "", &care.StaffMember{Name: "何药师", Organisation: "h2", Roles: care.Roles(care.Pharmacist)})
	w.Settle()
	w.Stock(hospital, sender, "h2", "A", 400, 10)
	book(w.Village, w.County, storekeeper, "prescription.send-order", object{"supplier": "h2", "medicine": "metformin", "packs": "1"})
	w.Settle()
	first := book(w.Village, hospital, sender, actIssue, with(w.issueOf(6), "station", "t1"))
	w.Settle()
	book(w.Village, w.County, storekeeper, actAnswer, answer(first, "arrival", 6))
	w.order()
	book(w.Village, w.V01, Doctor, actAnswer, answer(w.issue(4), "arrival", 4))
	book(w.Village, w.V01, Doctor, counter.ActCheckout, tablets(w.Village, 5, ""))

	book(w.Village, hospital, sender, actStop, batchA("h2"))
	expectStopped(w.Village, w.County, "t1", true)
	expectStopped(w.Village, w.V01, "v01", true)
	expectStopped(w.Village, w.V02, "v02", false)
	expectList(w.Village, w.V01, Doctor, "石大妹")

	book(w.Village, hospital, sender, actResume, batchA("h2"))
	expectStopped(w.Village, w.V01, "v01", false)
}

func TestATownshipsStopCoversWhatItsPharmacistBookedIn(t *testing.T) {
	w := newTownship(t, "")
	w.Stock(w.County, storekeeper, "t1", "A", 400, 10)
	w.Stock(w.County, storekeeper, "v01", "A", 400, 2)
	book(w.Village, w.County, storekeeper, actStop, batchA("t1"))
	expectStopped(w.Village, w.V01, "v01", true)
}

func TestLiftingAStopLeavesTheOthers(t *testing.T) {
	w := newTownship(t, "")
	w.Stock(w.County, storekeeper, "t1", "A", 400, 10)
	w.Stock(w.County, Pharmacist, "c1", "A", 400, 10)
	w.order()
	w.issue(4)
	book(w.Village, w.County, storekeeper, actStop, batchA("t1"))
	book(w.Village, w.County, Pharmacist, actStop, batchA("c1"))
	w.Settle()
	book(w.Village, w.County, storekeeper, actResume, batchA("t1"))
	expectStopped(w.Village, w.County, "t1", true)
	expectStopped(w.Village, w.V01, "v01", true)
	book(w.Village, w.County, Pharmacist, actResume, batchA("c1"))
	expectStopped(w.Village, w.County, "t1", false)
	expectStopped(w.Village, w.V01, "v01", false)

	book(w.Village, w.County, storekeeper, actStop, batchA("t1"))
	book(w.Village, w.County, Pharmacist, actStop, batchA("t1")) // which widens it
	expectStopped(w.Village, w.V02, "v02", true)
	w.County.Refused("county-wide", storekeeper, actResume, batchA("t1"))
}

func TestTheCountysStopCoversPlacesWithoutStockControl(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.County, Pharmacist, "c1", "A", 400, 10)
	book(v, v.County, Pharmacist, actStop, batchA("c1"))
	expectStopped(v, v.V02, "v02", true)
	v.V01.Refused("batch-stopped", Doctor, ActStockIn, MetforminDelivery("A", "2031-01", 1, ""))
	sale := tablets(v, 5, "")
	sale.Batch = []string{"a", ""}
	v.V01.Refused("batch-stopped", Doctor, counter.ActCheckout, sale)
	sale.Batch = []string{"B", ""}
	v.V01.Do(Doctor, counter.ActCheckout, sale)

	v.County.Seed(care.OrganisationKind.Ref("c2"), "", &care.Organisation{Name: "示范县中医院", Type: "county-hospital"})
	expectStopped(v, v.County, "c2", true)
}

func TestAStopWithoutItsDecisionStaysAtItsPlace(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 10)
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, ""))
	v.Settle()
	const stored = `{"place":"v01","medicine":"metformin","lots":[],"at":"2030-03-04T00:00:00Z",
		"posted":"2030-03-04T00:00:00Z","notes":[{"batch":"A","expires":"2031-04-08","stopped":"召回"}]}`
	_, err := v.County.Model.Do(t.Context(), protocol.Order{Action: actStop}, func(tx protocol.Tx) error {
		var balance Stock
		if err := protocol.Decode([]byte(stored), &balance); err != nil {
			return err
		}
		ref := protocol.Ref{Kind: KindStock, ID: "v01.metformin." + care.ID(protocol.County)}
		_, err := care.Write(tx, StockKind, protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}, &balance)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	v.Advance(time.Minute)
	v.County.Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "竹溪村卫生室", Type: "village", Site: "v02"})
	expectStopped(v, v.V01, "v01", true)
	expectStopped(v, v.V02, "v02", false)
	v.ExpectTasks(care.Doctor, "batch-recall", 0)

	book(v, v.County, Pharmacist, actStop, batchA("v01"))
	expectStopped(v, v.V02, "v02", true)
	v.ExpectTasks(care.Doctor, "batch-recall", 1)
}
