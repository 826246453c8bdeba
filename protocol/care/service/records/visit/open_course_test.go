package visit_test

import (
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

var stopBox = regexp.MustCompile(`name="rx.stop" value="([^"]+)"`)

// stopOnlyMedicine writes a visit that ticks the form's one 停用.
func (c staffedClinic) stopOnlyMedicine() (note care.ID) {
	c.t.Helper()
	boxes := stopBox.FindAllStringSubmatch(c.get(care.Desk, doctor, newVisit), -1)
	if len(boxes) != 1 {
		c.t.Fatalf("the form can stop %d medicines, want one", len(boxes))
	}
	return c.review(noAllergy + "&rx.stop=" + boxes[0][1]).Note
}

func TestTheNurseIsToldWhoStoppedACourse(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinNegative)
	c.charge(note, "paid=cash")
	c.handOut(note, dayOfBags)
	c.giveFirstDay(id)
	c.stopOnlyMedicine()
	c.Settle()
	when := c.Now().In(care.Zone).Format("01-02 15:04")
	c.sees(c.nurse, "/prescription/treatment/"+string(id), "石医生已于", when, "停用这组药", "!已发的药已用完")
}

func TestStoppingAnUnpaidInfusionCancelsItsPrescription(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinNegative)
	shows(t, c.shown(newVisit), "疗程未完，还有 4 次未给药")
	shows(t, c.visitText(c.stopOnlyMedicine()), "停用注射用青霉素钠")
	c.Settle()
	shows(t, c.shown(newVisit), "!疗程未完")
	c.sees(doctor, "/prescription/sheet/"+string(id), "已作废", "医生已停用")
	c.expectProposed(note, "PS×1 12.00")
}

func TestUndoingTheStopOfAnUnpaidInfusionDraftsItAgain(t *testing.T) {
	c := newStaffedClinic(t)
	c.approvedBag("", chart.SkinNegative)
	note := c.stopOnlyMedicine()
	c.Advance(time.Minute)
	c.amend(note, "undo="+url.QueryEscape(string(c.entry("青霉素钠").ID)))
	saved := orderForm(c.visitPage(note)).Saved
	if len(saved) != 1 || len(saved[0].Rows) != 2 {
		t.Fatalf("the visit has the prescriptions %+v", saved)
	}
	shows(t, serious(saved[0]), "!停用")
	c.signVisit(note)
	c.pharmacistApproves(note)
	shows(t, c.shown(newVisit), "疗程未完，还有 4 次未给药")
}

func TestAStoppedInfusionStaysBehindWhenTheTabletsGoOut(t *testing.T) {
	for _, tested := range []bool{false, true} {
		c := newStaffedClinic(t)
		note := c.reviewed(noAllergy + penicillinBag + line(1, "盐酸氨溴索片", 30, 3))
		id, want := orderForm(c.visitPage(note)).Saved[0].ID, care.Fen(1000+520)
		if tested {
			reading := prescription.SkinReading{Prescription: id, Medicine: "penicillin", Result: chart.SkinNegative}
			c.station.Do(doctor, "prescription.skin-test", reading)
			want += 200
		}
		again := noAllergy + penicillinBag
		shows(t, c.previewed(again), "另一张尚未取药的处方")
		c.stopOnlyMedicine()
		shows(t, c.previewed(again), "!另一张尚未取药的处方")
		c.sees(doctor, "/", "!请作废或重开")
		shows(t, c.shown(newVisit), "!疗程未完")
		c.sees(c.nurse, "/", "!待皮试")
		c.sees(c.nurse, "/prescription/treatment/"+string(id), "石医生已于", "停用这组药")
		c.charge(note, "paid=cash")
		c.handOut(note, "")
		c.wantAccount(note, billing.Balance{Cash: want})
		c.wantInUse("ambroxol 30")
	}
}

func TestCancellingToRewriteKeepsATypedReason(t *testing.T) {
	for typed, want := range map[string]string{"剂量写错": "剂量写错", "": "修改后重开"} {
		c := newStaffedClinic(t)
		id := string(orderForm(c.visitPage(c.reviewed(twoPacks))).Saved[0].ID)
		sheet := "/prescription/sheet/" + id
		if n := strings.Count(c.get(care.Desk, doctor, sheet), `action="/do/prescription.cancel"`); n != 1 {
			t.Errorf("%d forms cancel it", n)
		}
		c.station.Refused("reason-missing", doctor, "prescription.cancel", map[string]any{"prescription": id, "why": ""})
		c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": id, "why": typed, "rewrite": true})
		c.sees(doctor, sheet, want)
	}
}

func TestEachCancelButtonLeadsToItsOwnPageInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	for button, next := range map[string]string{".danger": "剂量写错", "[name=rewrite]": "新开处方或治疗"} {
		id := orderForm(d.visitPage(d.reviewed(twoPacks))).Saved[0].ID
		const form = `[action="/do/prescription.cancel"] `
		d.open("/prescription/sheet/" + string(id))
		d.click(`details:has(` + form + `) summary`)
		d.typeIn(form+"[name=why]", "剂量写错")
		d.follow(form + button)
		shows(t, d.text("main"), next)
		shows(t, d.shown("/prescription/sheet/"+string(id)), "剂量写错")
	}
}

func TestThePrescriberIsToldOfAnUncollectedMedicineThatWasStopped(t *testing.T) {
	c := newStaffedClinic(t)
	c.takes(chart.MedicationStatement{Dosage: caretest.Daily("amlodipine", "5", 28), Name: "苯磺酸氨氯地平片"})
	id := orderForm(c.visitPage(c.reviewed(noAllergy + line(1, "苯磺酸氨氯地平片", 5, 7)))).Saved[0].ID
	c.sees(doctor, "/", "!请作废或重开")
	c.stopOnlyMedicine()
	c.sees(doctor, "/", "请作废或重开")
	c.station.Do(doctor, "prescription.cancel", values{"prescription": id, "why": "已停药"})
	c.sees(doctor, "/", "!请作废或重开")
}

func TestAPrescriptionFromTheFutureIsMarked(t *testing.T) {
	c := pharmacyClinic(t)
	const mark = "开方时间晚于现在"
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(c.sheet(cefalexinLine).ID)), "!"+mark)
	c.station.Seed(protocol.Ref{Kind: chart.KindPrescription, ID: "future"}, "p1", &chart.Prescription{
		Person: "p1", By: doctor.ID, Site: "v01", Note: "n1", At: c.Now().AddDate(1, 0, 0),
	})
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/future"), mark)
}
