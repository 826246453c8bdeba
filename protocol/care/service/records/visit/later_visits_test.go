package visit_test

import (
	"fmt"
	"net/url"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
)

func (c *clinic) conditionsOf(person care.ID) (names string) {
	c.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, person)
		for _, e := range s.Conditions {
			names += e.Name + ";"
		}
		return err
	})
	return names
}

func TestAnAdjustedMedicineIsRenewedWithoutAReason(t *testing.T) {
	c := heartClinic(t)
	c.dispense("code=I10" + line(1, enalapril, 10, 28))
	first := map[string]any{"prescription": c.renewable()[0].Source.ID}
	_, err := c.postFields("taking.adjust", c.about(enalapril, "entry=@&often=qd&dose=半片"))
	c.must(err)
	shows(t, c.offered(), "enalapril 5 qd")
	c.Advance(day)
	page := c.review("code=I10&rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	if batch := page.Signing.(*signature.Batch); batch.Blocked != nil || batch.Further.Also != "" {
		t.Fatalf("blocked by %v, further signature %q", batch.Blocked, batch.Further.Also)
	}
	c.signVisit(page.Note)
	c.pharmacistApproves(page.Note)
	c.payCash(page.Note, "")
	shows(t, c.shown("/taking/sheet/p1"), "原来是 1 片")
	old := caretest.Show[prescription.ReadPage](c.station, caretest.Resident("p1"), "prescription.read", first)
	shows(t, fmt.Sprint(old), "请看用药清单", "!请按说明用药")
}

func TestAResidentIsNotSentToCollectAStoppedMedicine(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 7))
	note := c.reviewed(line(1, enalapril, 10, 28))
	rx := c.visitPage(note).Orders.(*prescription.OrderForm).Saved[0].ID
	read := func() prescription.ReadPage {
		in := map[string]any{"prescription": rx}
		return caretest.Show[prescription.ReadPage](c.station, caretest.Resident("p1"), "prescription.read", in)
	}
	shows(t, fmt.Sprint(read()), "请选取药地点", "!用药清单")
	payable := func() (open bool) {
		c.station.Look(func(r protocol.Reader) error {
			v, err := billing.InvoiceOf(r, c.services, "prescription."+rx)
			c.must(err)
			open = v.Payable()
			return nil
		})
		return open
	}
	if !payable() {
		t.Error("an approved prescription cannot be paid")
	}
	c.review(c.about(enalapril, "rx.stop=@"))
	if page := read(); payable() || page.Pay != nil || page.Next != nil || page.Paper != nil || page.Slip != nil {
		t.Errorf("the page still offers %+v", page)
	}
	shows(t, fmt.Sprint(read()), "取药前请问医生", "请看用药清单")
	shows(t, c.residentsToDos(), "取药前请问医生", "!有费用还没有缴")
	c.payCash(note, "&verified=已向医生核实")
}

func TestConditionsAreListedOnceAndMedicinesAreNone(t *testing.T) {
	c := newClinic(t)
	c.note("visitType=auto&diagnosis=2型糖尿病；慢性肾病")
	c.note("visitType=auto&diagnosis=2型糖尿病，慢性肾脏病4期&past=苯磺酸氨氯地平片、马来酸氯苯那敏片、左肩残留弹片")
	if got := c.conditionsOf("p1"); got != "2型糖尿病;慢性肾脏病4期;左肩残留弹片;" {
		t.Errorf("got %s", got)
	}
}

func TestTheEndOfAPregnancyResolvesItsDiagnosis(t *testing.T) {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(28)}, care.ConsentBasic, care.ConsentHealth)
	c.note("person=p2&visitType=auto&diagnosis=早孕；原发性高血压")
	c.station.Do(doctor, "identity.pregnancy", map[string]any{"person": "p2", "status": "pregnant"})
	shows(t, c.conditionsOf("p2"), "早孕")
	c.Advance(day)
	c.station.Do(doctor, "identity.pregnancy", map[string]any{"person": "p2", "status": "no"})
	shows(t, c.conditionsOf("p2"), "!早孕", "高血压")
}

func TestEveryPaperTestIsGraded(t *testing.T) {
	c := newClinic(t)
	_, err := c.fromPaper("creatinine.value=186&other.inr.value=2.5")
	c.must(err)
	shows(t, c.shown("/record/summary/p1"), "由血肌酐估算 偏低", "186 µmol/L 偏高")
	shows(t, c.doctorsTasks(), "!危急")
	_, err = c.fromPaper("other.inr.value=6.2")
	c.must(err)
	shows(t, c.doctorsTasks(), "危急")
}

func TestAPaperTestAnswersItsRecheck(t *testing.T) {
	c := newClinic(t)
	c.review("recheck.after=3d&recheck.what=糖化、血脂")
	c.Advance(3 * day)
	shows(t, c.doctorsTasks(), "recheck-due")
	_, err := c.fromPaper("other.hba1c.value=7.9&other.hba1c.unit=%25&other.ldl.value=3&other.ldl.unit=mmol/L")
	c.must(err)
	shows(t, c.doctorsTasks(), "!recheck-due")
}

func TestNeitherFormCountsTabletsOfAnotherStrength(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	const adjust = "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose="
	c.note(c.about(enalapril, adjust+"半片"))
	var m chart.Medicine
	c.County().Look(func(r protocol.Reader) (err error) {
		m, _, err = chart.FindMedicine(r, "enalapril")
		return err
	})
	m.Strength, m.Each = "20mg", "20"
	c.County().Seed(chart.MedicineKind.Ref("enalapril"), "", &m)
	c.Settle()
	_, err := c.write(c.about(enalapril, adjust+"1片"))
	shows(t, fmt.Sprint(err), "dose-unit")
	_, err = c.postFields("taking.adjust", c.about(enalapril, "entry=@&often=qd&dose=1片"))
	shows(t, fmt.Sprint(err), "dose-unit")
}

func TestADoseRangeIsListedAdjustedAndRenewed(t *testing.T) {
	c := heartClinic(t)
	c.dispense("code=I10&rx.1.dose=5-10" + line(1, enalapril, 0, 28))
	shows(t, c.shown(newVisit), "每次 5～10 mg", "还够 28 天")
	shows(t, c.shown("/taking/sheet/p1"), "半片～1 片")
	_, err := c.postFields("taking.adjust", c.about(enalapril, "entry=@&often=tiw&dose=1-2片"))
	c.must(err)
	c.Advance(day)
	c.dispense("code=I10&rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	shows(t, c.shown("/taking/sheet/p1"), "1～2 片", "每周 3 次")
	c.note(c.about(enalapril, "rx.adjust=@&rx.use.@.often=tiw&rx.use.@.dose=20"))
	shows(t, c.shown(newVisit), "每次 20 mg · 每周 3 次")
}

func TestTheResidentsHomePageGivesTheAmountOfADebt(t *testing.T) {
	c := newStaffedClinic(t)
	c.charge(c.reviewed(noAllergy+twoPacks), "paid="+billing.SoldOnAccount)
	c.Settle()
	owed := func(who care.Actor) (debts []string) {
		for _, step := range caretest.Show[parts.Waiting](c.station, who, parts.WaitingView, nil).Steps {
			if step.Label == "有费用还没有缴" {
				debts = append(debts, step.Subject+" "+step.Fen.Yuan())
			}
		}
		return debts
	}
	shows(t, fmt.Sprint(owed(caretest.Resident("p1"))), "["+c.inDays(0)+" 20.40]") // with the visit fee

	son := c.station.Register("son", care.Person{Name: "李小明", Sex: "1", Birth: "1980-01-01"}, care.ConsentBasic)
	son.For = "p1"
	c.station.Seed(care.RelationRef(son.ID, son.For), son.For, &care.Relation{
		Guardian: son.ID, Ward: son.For, Relation: "20", Errands: []care.Errand{care.ErrandConsult}, Until: c.Now().Add(day),
	})
	c.Settle()
	shows(t, fmt.Sprint(owed(son)), "[ 0.00]")
}
