package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestAStoppedBatchsPatientsReachEverybodyWhoCanAct(t *testing.T) {
	c := handoverClinic(t)
	county := c.County()
	county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01", Township: "t1"})
	pharmacistOf := func(place care.ID) care.Actor {
		who := caretest.Staff("y-"+place, care.Pharmacist)
		county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "何药师", Organisation: place, Roles: care.Roles(who.Role)})
		return who
	}
	for _, township := range []care.ID{"t1", "t2"} {
		county.Seed(care.OrganisationKind.Ref(township), "", &care.Organisation{Name: "示范卫生院", Type: "township"})
	}
	atDesk, ofTownship, ofAnother := pharmacistOf("v01"), pharmacistOf("t1"), pharmacistOf("t2")
	c.Settle()
	batch := values{"place": "v01", "medicine": "aspirin", "batch": "A1", "expires": "2032-01", "packs": 9}
	c.station.Do(doctor, "prescription.stock-in", batch)
	c.dispense(line(1, aspirin, 100, 7))
	c.station.Do(atDesk, "prescription.stop-batch", values{"place": "v01", "medicine": "aspirin", "batch": "A1", "why": "厂家召回"})
	c.Settle()
	const list = `href="/prescription/recall/`
	shows(t, c.get(care.Desk, doctor, "/"), list)
	shows(t, c.get(care.Desk, atDesk, "/"), list)
	shows(t, c.get(care.Portal, ofTownship, "/"), list)
	shows(t, c.get(care.Portal, ofAnother, "/"), "!"+list)
}
