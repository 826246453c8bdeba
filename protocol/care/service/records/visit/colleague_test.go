package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/prescriptiontest"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/host/web/webtest"
)

func (c *clinic) addColleague() care.Actor {
	who := caretest.Staff("vd02", care.Doctor)
	member := care.StaffMember{Name: "竹医生", Organisation: "v01", Roles: []care.Role{care.Doctor}}
	c.County().Seed(care.StaffKind.Ref(who.ID), "", &member)
	c.Settle()
	return who
}

func (c *clinic) firstRowAtHome(who care.Actor) screen.Row {
	return caretest.Show[*staffhome.Page](c.station, who, "today.waiting", nil).Patients.Rows[0]
}

func TestAColleagueFinishesAVisit(t *testing.T) {
	for next, tt := range map[string]struct{ order, amount string }{
		"收费":   {"", "10.00"},
		"收费发药": {line(1, "盐酸氨溴索片", 30, 3), "15.20"},
	} {
		c := heartClinic(t)
		colleague, note := c.addColleague(), c.review(tt.order).Note
		path := "/visit/note/" + string(note)
		if got := c.firstRowAtHome(colleague).Cells[5].Buttons[0].Label; got != "查看" {
			t.Errorf("an unsigned visit offers a colleague %s", got)
		}
		shows(t, c.get(care.Desk, colleague, path+"?open=true"),
			"石医生接诊", "!本次接诊已签名", "!/do/signature.sign", "!/do/prescription.compose", "!更正病历")
		c.signVisit(note)
		if tt.order != "" {
			c.pharmacistApproves(note)
		}
		for _, who := range []care.Actor{doctor, colleague} {
			row := c.firstRowAtHome(who)
			if row.Finished || row.Cells[4].Text != tt.amount || row.Cells[5].Buttons[0].Label != next {
				t.Errorf("%s sees %+v, want %s of %s", who.ID, row, next, tt.amount)
			}
		}
		shows(t, c.get(care.Desk, colleague, "/record/note/"+string(note)), `href="`+path+`"`)
		shows(t, c.get(care.Desk, colleague, path), "/do/prescription.checkout")
		c.station.Do(colleague, "prescription.checkout", map[string]any{"note": note, "paid": "cash"})
		if row := c.firstRowAtHome(doctor); !row.Finished || row.Cells[4].Text != tt.amount {
			t.Errorf("after the colleague's checkout the author sees %+v", row)
		}
	}
}

func TestAColleagueNeedsConsentAnOpeningAndTheStation(t *testing.T) {
	c := stockedClinic(t)
	colleague := c.addColleague()
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(28)}, care.ConsentBasic)
	ordinary := map[string]any{"note": c.note("")}
	c.Settle()
	c.County().ShowRefused("not-author", colleague, "visit.review", ordinary)
	c.station.ShowRefused("no-consent", colleague, "visit.review", map[string]any{"note": c.note("person=p2")})
	c.station.ShowRefused("special", colleague, "visit.review", map[string]any{"note": c.note("diagnosis=梅毒")})
}

func TestAColleagueChargesAVisitInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, true)
	d.station.Restore()
	colleague, note := d.addColleague(), d.reviewed(line(1, "盐酸氨溴索片", 30, 3))
	d.station.Cut()
	d.sitAt(d.clinic, care.Desk, colleague)
	d.open("/")
	d.follow(`a[href="/visit/note/` + string(note) + `"]`)
	d.inspect("colleague")
	d.follow(`[name=lang]`)
	shows(t, d.text("main"), "Seen by")
	d.inspect("colleague-en")
	d.follow(`[data-key="F8"]`)
	if row := d.firstRowAtHome(doctor); !row.Finished {
		t.Errorf("the author sees %+v", row)
	}
}

func TestTheStationsPharmacistHandsOutWhatWasJustApproved(t *testing.T) {
	c := heartClinic(t)
	own := caretest.Staff("y02", care.Pharmacist)
	c.County().Seed(care.StaffKind.Ref(own.ID), "", &care.StaffMember{Name: "溪药师", Organisation: "v01", Roles: []care.Role{own.Role}})
	note := c.reviewed(line(1, "盐酸氨溴索片", 30, 3))
	c.station.Cut()
	waiting := func() []screen.Row {
		return caretest.Show[prescription.CounterPage](c.station, own, "prescription.counter", nil).Wait.Rows
	}
	rows := waiting()
	if len(rows) != 1 {
		t.Fatalf("the counter lists %+v", rows)
	}
	shows(t, c.get(care.Desk, own, rows[0].Cells[2].Buttons[0].Href), "15.20", "<strong>1 盒</strong>", "/do/prescription.checkout", "!/prescription/places/")
	shows(t, c.get(care.Desk, own, "/prescription/counter?code="+prescriptiontest.PickupNumber("another")), "没有这个取药码")
	cash := map[string]any{"note": note, "paid": "cash"}
	c.station.Refused("elsewhere", pharmacist, "prescription.checkout", cash)
	c.station.Do(own, "prescription.checkout", cash)
	shows(t, c.get(care.Desk, own, rows[0].Cells[2].Buttons[0].Href), "<strong>1 盒</strong>")
	if row := c.firstRowAtHome(doctor); !row.Finished || len(waiting()) != 0 {
		t.Errorf("after the hand-out the doctor sees %+v, and the counter %+v", row, waiting())
	}
}

func TestASecondVisitSaysThatTheFeeWasCharged(t *testing.T) {
	c := heartClinic(t)
	first := c.review("").Note
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(first)), "!当天已收过")
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": first, "paid": "account"})
	if row := c.firstRowAtHome(doctor); row.Cells[4].Mark == nil {
		t.Errorf("the unsigned note hides the debt: %+v", row)
	}
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(c.review("diagnosis=头痛").Note)), "当天已收过一般诊疗费")
}
