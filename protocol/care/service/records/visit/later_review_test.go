package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
)

func TestHomeOffersTheHandOverWhenNoPharmacistAnswers(t *testing.T) {
	c := stockedClinic(t)
	c.certify()
	c.County().Do(supervisor, "prescription.offline-policy", prescription.LaterReview{
		OfflineRules: prescription.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"ambroxol"}}, Wait: 10,
	})
	form := "password.text=" + password
	for _, h := range c.review(line(1, "盐酸氨溴索片", 30, 3)).Signing.(*signature.Batch).Hidden {
		form += "&" + h.Name + "=" + h.Value
	}
	_, err := c.submit("signature.sign", form)
	c.must(err)
	c.Settle()
	for _, next := range []string{"查看", "收费发药"} {
		if got := c.home(); !strings.HasSuffix(got, "待药师审核|原发性高血压|"+next) {
			t.Errorf("home is %q, want the step %s", got, next)
		}
		c.Advance(10 * time.Minute)
	}
}

func TestRegisterNamesTheVillageGroupOnce(t *testing.T) {
	c := stockedClinic(t)
	for id, address := range map[care.ID]string{"p2": "青石村三组", "p3": "青石村"} {
		c.station.Register(id, care.Person{Name: "周样例", Sex: "1", Birth: c.born(50), Address: address, Group: "三组"}, care.ConsentBasic)
		_, err := c.write("person=" + string(id))
		c.must(err)
	}
	entries := caretest.Show[visit.Register](c.station, doctor, "visit.register", nil).Entries
	if len(entries) != 2 {
		t.Fatalf("the register has %+v", entries)
	}
	for _, e := range entries {
		if strings.Count(e.Address, "三组") != 1 {
			t.Errorf("the address is %q", e.Address)
		}
	}
}

func TestAnApprovalAfterTheHandOutLeavesTheDoctorsAlertOpen(t *testing.T) {
	allergic := func(c *clinic, person care.ID) {
		c.station.Do(doctor, "record.state-allergy", values{"person": person, "allergen": "氨溴索"})
	}
	for name, dispense := range map[string]func(c *clinic) care.ID{
		"dispensed before review": func(c *clinic) care.ID {
			note := c.saved(onWrongChart + ambroxol)
			c.station.Cut()
			c.signVisit(note)
			c.payCash(note, "")
			c.Advance(time.Minute)
			allergic(c, "p1")
			c.station.Restore()
			return note
		},
		"moved to a patient who is allergic": func(c *clinic) care.ID {
			c.registerRightPatient()
			allergic(c, "p2")
			c.Advance(day)
			note := c.move(c.paidVisit(ambroxol), "holder=patient")
			c.signVisit(note)
			return note
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := offlineClinic(t)
			note := dispense(c)
			shows(t, c.doctorsTasks(), "medicine-alert")
			c.pharmacistApproves(note)
			shows(t, c.doctorsTasks(), "medicine-alert")
		})
	}
}
