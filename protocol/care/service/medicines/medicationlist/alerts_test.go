package medicationlist_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/report"
)

func (c *clinic) egfr(value string) {
	c.Advance(day)
	c.county.Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: "p1", Name: "王样例", Content: diagnosticreport.Content{
		Source: "c1", Number: value, Version: 1, Category: diagnosticreport.Lab, Title: "生化", Issued: c.Now(), Issuer: "示范县医院",
		Reviewer: "r1", Status: diagnosticreport.Final, Items: []diagnosticreport.Item{{Code: "GFR", Name: "eGFR", Value: value, Unit: "mL/min/1.73m2"}},
	}})
}

func (s site) allergy(to string) { s.do("record.state-allergy", form{"person": "p1", "allergen": to}) }

func (c *clinic) expect(prompts int, tasks string) {
	c.home.t.Helper()
	c.Settle()
	if got := c.home.page().Prompts; len(got) != prompts || c.home.tasks() != tasks {
		c.home.t.Fatalf("got tasks %q and %+v, want %q and %d prompts", c.home.tasks(), got, tasks, prompts)
	}
}

func TestChangedSummaryChecksMedicinesInUse(t *testing.T) {
	const task = "medicine-alert!"
	for name, tc := range map[string]struct {
		medicine string
		dose     float64
		change   func(*clinic)
	}{
		"allergy":        {"amoxicillin", 250, func(c *clinic) { c.home.note("药疹", "青霉素过敏") }},
		"synced allergy": {"amoxicillin", 250, func(c *clinic) { c.county.allergy("青霉素") }},
		"result":         {"metformin", 500, func(c *clinic) { c.egfr("24") }},
		"condition":      {"metformin", 500, func(c *clinic) { c.home.note("CKD4期", "无") }},
		"medicine":       {"enalapril", 5, func(c *clinic) { c.county.outside("氯沙坦", 50) }},
		"pregnancy": {"enalapril", 5, func(c *clinic) {
			c.home.do("identity.pregnancy", form{"person": "p1", "status": chart.PregnancyYes, "until": "2030-08-01"})
		}},
		"outside medicine, earlier offline allergy": {"amlodipine", 5, func(c *clinic) {
			c.county.allergy("头孢")
			c.home.outside("头孢克肟", 100)
		}},
	} {
		for _, answer := range []string{"停用", "继续使用"} {
			t.Run(name+answer, func(t *testing.T) {
				c := newClinic(t)
				if needsSkinTest := tc.medicine == "amoxicillin"; needsSkinTest {
					c.home.outside("阿莫西林", tc.dose)
				} else {
					c.dispense(tc.medicine, tc.dose)
				}
				c.expect(0, "")
				tc.change(c)
				c.expect(1, task)
				for _, view := range []protocol.ActionName{"identity.person", "record.summary"} {
					shows(t, caretest.Show[any](c.home.Site, c.home.doctor, view, ofPatient), "有严重用药警示")
				}
				c.home.note("感冒", "无")
				c.expect(1, task)
				c.home.press(answer)
				c.home.note("感冒", "无")
				c.expect(0, "")
			})
		}
	}
}

func TestAcceptedAlertReturnsOnlyIfGraver(t *testing.T) {
	c := newClinic(t)
	c.egfr("42")
	c.Settle()
	c.handOut(c.prescribe(c.home.note("2型糖尿病", "无"), "metformin", 500, "已减量，监测肾功能"))
	c.expect(0, "")
	c.egfr("40")
	c.home.adjust(250)
	c.expect(0, "")
	c.egfr("24")
	c.expect(1, "medicine-alert!")
}

func TestReasonCoversOnlyTheInteractionThatWasShown(t *testing.T) {
	c := newClinic(t)
	c.dispense("valsartan", 80)
	c.handOut(c.prescribe(c.home.note("高血压", "无"), "enalapril", 5, "专科医嘱"))
	c.expect(0, "")
	c.home.outside("氯沙坦", 50)
	shows(t, c.home.page().Prompts, "(1) 氯沙坦 + (2) 依那普利片 5mg")
}

func TestReasonDoesNotCoverWhatArrivesAfterTheApproval(t *testing.T) {
	for _, syncsFirst := range []bool{false, true} {
		t.Run(fmt.Sprint("syncs before the hand-out: ", syncsFirst), func(t *testing.T) {
			c := newClinic(t)
			c.dispense("valsartan", 80)
			c.other.Cut()
			c.other.outside("氯沙坦", 50)
			code := c.prescribe(c.home.note("高血压", "无"), "enalapril", 5, "专科医嘱")
			if syncsFirst {
				c.other.Restore()
				c.Settle()
				unverified := form{"code": code, "paid": "cash", "batch": []string{"B1"}, "packs": []string{"1"}}
				c.home.Refused("alert-new", c.home.doctor, "prescription.hand-out", c.home.AtCounter(c.home.doctor, unverified))
			}
			c.handOut(code)
			c.other.Restore()
			c.Settle()
			var subjects []string
			for _, prompt := range c.home.page().Prompts {
				subjects = append(subjects, prompt.Subject)
			}
			want := "(1) 依那普利片 5mg + (2) 氯沙坦"
			if syncsFirst { // the doctor has answered it at the counter
				want = "!依那普利"
			}
			shows(t, subjects, want, "(1) 氯沙坦 + (2) 缬沙坦")
			shows(t, c.home.tasks(), "medicine-alert!")
		})
	}
}

func TestReasonCoversANoteFromAFastClock(t *testing.T) {
	c := newClinic(t)
	c.Advance(time.Hour)
	note := c.home.note("高血压", "卡托普利过敏")
	c.Advance(-time.Hour)
	c.handOut(c.prescribe(note, "enalapril", 5, "专科医嘱"))
	c.expect(0, "")
	c.county.allergy("依那普利")
	c.Settle()
	shows(t, c.home.tasks(), "medicine-alert!")
}

func TestOnlyADoctorsAnswerAtTheCounterAcceptsAnAlert(t *testing.T) {
	for _, role := range []care.Role{care.Doctor, care.Pharmacist} {
		t.Run(string(role), func(t *testing.T) {
			c := newClinic(t)
			dispenser := c.home
			dispenser.doctor = caretest.Staff("s01", role)
			c.county.Seed(care.StaffKind.Ref("s01"), "", &care.StaffMember{Organisation: "v01", Roles: care.Roles(role)})
			code := c.prescribe(c.home.note("高血压", "无"), "enalapril", 5, "")
			c.home.allergy("卡托普利")
			dispenser.handOut(code)
			if role == care.Pharmacist {
				c.expect(1, "medicine-alert!")
				return
			}
			c.expect(0, "")
			c.home.outside("氯沙坦", 50)
			c.expect(1, "medicine-alert!")
		})
	}
}

func TestCounterAsksAboutWhatThePharmacistDidNotSee(t *testing.T) {
	valsartan := func(c *clinic) { c.home.outside("缬沙坦", 80) }
	swap := func(s site) {
		s.stop()
		s.outside("氯沙坦", 50)
	}
	for name, tc := range map[string]struct {
		medicine      string
		dose          float64
		before, after func(*clinic)
	}{
		"another medicine": {"enalapril", 5, valsartan, func(c *clinic) { swap(c.home) }},
		"another medicine, noted offline before the approval": {"enalapril", 5, func(c *clinic) {
			valsartan(c)
			c.Settle()
			c.other.Cut()
			swap(c.other)
		}, func(c *clinic) { c.other.Restore() }},
		"a second allergen": {
			"enalapril", 5,
			func(c *clinic) { c.home.allergy("卡托普利") },
			func(c *clinic) { c.home.allergy("依那普利") },
		},
		"a second disease": {
			"metformin", 500,
			func(c *clinic) { c.home.note("肝硬化", "无") },
			func(c *clinic) { c.home.note("糖尿病酮症酸中毒", "无") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			tc.before(c)
			code := c.prescribe(c.home.note("高血压", "无"), tc.medicine, tc.dose, "专科医嘱")
			shows(t, caretest.Show[any](c.home.Site, c.home.doctor, "prescription.counter", form{"code": code}), "!核实情况")
			tc.after(c)
			c.Settle()
			slip := form{"code": code, "paid": "cash", "batch": []string{"B1"}, "packs": []string{"1"}}
			c.home.Refused("alert-new", c.home.doctor, "prescription.hand-out", c.home.AtCounter(c.home.doctor, slip))
		})
	}
}

func TestAlertFromBeforeTheUpgradeOpensNoTask(t *testing.T) {
	c := newClinic(t)
	c.BeforeUpgrade(func() {
		c.home.supplyAsReleased("old")
		c.home.note("药疹", "依那普利过敏")
		c.Settle()
	})
	c.home.note("感冒", "依那普利过敏")
	c.home.remind()
	c.expect(1, "")
}

func TestTaskClosedAtBothSitesIsNoConflict(t *testing.T) {
	c := newClinic(t)
	c.home.outside("阿莫西林", 250)
	c.Settle()
	c.county.allergy("青霉素")
	c.expect(1, "medicine-alert!")
	task := all[care.Task](c.home, care.KindTask, "p1", "open")[0]
	task.Value.State, task.Value.Result = "done", "已办"
	c.home.Seed(task.Ref, "p1", &task.Value)
	c.county.press("停用")
	c.expect(0, "")
}

func TestAStationWithOnlyTheSheetAsksAfterANewAlert(t *testing.T) {
	for story, asks := range map[string]bool{
		"choose":           false,
		"choose stop undo": false,
		"choose stop":      true,
		"stop choose":      true,
		"choose halve":     true,
		"choose allergy":   true,
	} {
		t.Run(story, func(t *testing.T) {
			c := newClinic(t)
			far := c.farStation()
			c.home.outside("依那普利片 5mg", 5)
			code := c.prescribe(c.home.note("高血压", "无"), "enalapril", 5, "")
			rx := all[chart.Prescription](c.home, chart.KindPrescription, "p1")[0].Ref.ID
			steps := map[string]func(){
				"choose":  func() { c.home.do(prescription.Choose, form{"prescription": rx, "place": "v03"}) },
				"stop":    c.home.stop,
				"undo":    func() { c.home.press("撤销") },
				"halve":   func() { c.home.adjust(2.5) },
				"allergy": func() { c.home.allergy("依那普利") },
			}
			for step := range strings.FieldsSeq(story) {
				steps[step]()
				c.Settle()
			}
			slip := form{"code": code, "paid": "cash", "batch": []string{"B1"}, "packs": []string{"1"}}
			if asks {
				shows(t, caretest.Show[any](far.Site, far.doctor, "prescription.counter", form{"code": code}), "新的用药警示", "!干咳")
				far.Refused("alert-new", far.doctor, "prescription.hand-out", far.AtCounter(far.doctor, slip))
				slip["verified"] = "已电话核实"
			}
			far.Do(far.doctor, "prescription.hand-out", far.AtCounter(far.doctor, slip))
		})
	}
}
