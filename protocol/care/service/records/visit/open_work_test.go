package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/codec/pinyin"
)

func TestASummaryKeepsItsTaskUntilEachLineIsDecided(t *testing.T) {
	const task = "收到回转小结"
	for name, decide := range map[string]func(c *clinic, path string){
		"adopted": func(c *clinic, path string) { c.adopt(path) },
		"declined one by one": func(c *clinic, _ string) {
			c.note(c.about(valsartan, "rx.stop=@"))
			shows(c.t, c.doctorsTasks(), task)
			c.note(c.about(amlodipine, "rx.keep=@"))
		},
		"adopted in part": func(c *clinic, path string) {
			c.adopt(path, "rx.stop")
			shows(c.t, c.doctorsTasks(), task)
			c.note(c.about(amlodipine, "rx.stop=@"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := handoverClinic(t)
			c.dispense("past=无" + line(1, amlodipine, 5, 28))
			id, path := c.discharged(c.about(amlodipine, "rx.stop=@") + line(1, valsartan, 80, 28))
			c.station.Do(doctor, "referral.remark", values{"referral": id, "text": "已电话联系"})
			shows(t, c.doctorsTasks(), task)
			decide(c, path)
			shows(t, c.doctorsTasks(), "!"+task)
		})
	}
}

func TestAnOpinionKeepsItsTaskUntilEachLineIsDecided(t *testing.T) {
	const task = "会诊意见已签名"
	for _, decision := range []string{"adopted", "declined"} {
		t.Run(decision, func(t *testing.T) {
			c := handoverClinic(t)
			c.dispense(line(1, enalapril, 10, 28))
			id, path := c.advised(c.about(enalapril, "rx.stop=@&rx.use.@.why=干咳") + line(1, amlodipine, 5, 28))
			c.adopt(path, "rx.stop")
			shows(t, c.doctorsTasks(), task)
			if decision == "adopted" {
				c.adopt(path)
			} else {
				shows(t, c.shown("/consult/case/"+string(id)), "不采纳其余用药意见")
				shows(t, c.shown("/consult/minutes/"+string(id)), "不采纳其余用药意见的理由")
				c.station.Do(doctor, "consult.acknowledge", values{"case": id, "text": "干咳已好，本人不愿换药"})
			}
			shows(t, c.doctorsTasks(), "!"+task)
		})
	}
}

func TestAnAntibioticThatASkinTestStoppedIsNotASecondOne(t *testing.T) {
	const warning = "开了两种抗菌药"
	c := newStaffedClinic(t)
	c.County().Seed(chart.MedicineKind.Ref("azithromycin"), "", &chart.Medicine{
		Generic: "阿奇霉素片", Strength: "250mg", Form: "01", Unit: "mg", Piece: "片", Pack: 6, Fen: 520, Often: "qd",
		Each: "250", Usual: "250", Ingredients: []string{"azithromycin"}, Routes: []string{"1"}, Keys: pinyin.Index("阿奇霉素片"),
	})
	c.Settle()
	page := c.review(noAllergy + penicillinBag)
	reading := prescription.SkinReading{Prescription: orderForm(page).ID, Medicine: "penicillin", Result: chart.SkinPositive}
	c.signVisit(page.Note)
	shows(t, c.previewed(line(1, "阿奇霉素片", 250, 3)), warning)
	c.station.Do(c.nurse, "prescription.skin-test", reading)
	c.Advance(time.Minute)
	shows(t, c.previewed(line(1, "阿奇霉素片", 250, 3)), "!"+warning)
}

func TestDispensingAgainstAnAlertComesFirstForThePharmacist(t *testing.T) {
	const marked = "已发药，未经药师审核，有严重用药警示"
	c := stockedClinic(t)
	c.certify()
	c.County().Do(supervisor, "prescription.offline-policy", prescription.LaterReview{
		OfflineRules: prescription.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"ambroxol"}}, Wait: 10,
	})
	c.station.Register("p2", care.Person{Name: "周样例", Sex: "1", Birth: c.born(50)}, care.ConsentBasic, care.ConsentHealth)
	c.signVisit(c.review(noAllergy + "&person=p2" + line(1, "盐酸氨溴索片", 30, 3)).Note)
	c.Settle()
	c.Advance(time.Hour)
	page := c.review(noAllergy + line(1, "盐酸氨溴索片", 30, 3))
	c.signVisit(page.Note)
	c.Settle()
	c.Advance(11 * time.Minute)
	c.station.Do(doctor, "prescription.hand-out-offline", c.station.AtCounter(doctor, beforeReview(orderForm(page).ID, "1")))
	reviewer := caretest.Staff("y09", care.Pharmacist)
	c.County().Seed(care.StaffKind.Ref(reviewer.ID), "", &care.StaffMember{Name: "区药师", Roles: care.Roles(care.Pharmacist), Title: "244"})
	home := func() []screen.Row {
		c.Settle()
		rows := caretest.Show[*staffhome.Page](c.County(), reviewer, "today.waiting", nil).Tasks.Rows
		if len(rows) != 2 {
			t.Fatalf("got %+v, want two rows", rows)
		}
		return rows
	}
	shows(t, fmt.Sprint(home()), "!"+marked)
	c.station.Do(doctor, "record.state-allergy", values{"person": "p1", "allergen": "氨溴索"})
	if first := home()[0].Cells[0]; first.Text != marked || first.Mark == nil {
		t.Errorf("the first row is %+v", first)
	}
}
