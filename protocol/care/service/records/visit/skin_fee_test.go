package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func TestEachSkinTestIsChargedOnce(t *testing.T) {
	for first, want := range map[string]string{chart.SkinDoubtful: "PS×2 14.00", chart.SkinNegative: "PS×1 12.00"} {
		c := orderClinic(t)
		note, rx := c.approvedBag("", first)
		c.Advance(20 * time.Minute)
		c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{
			Prescription: rx, Medicine: "penicillin", Result: chart.SkinPositive,
		})
		c.expectProposed(note, want)
	}
}

func TestNoSkinTestIsInvitedAgainstAnAllergy(t *testing.T) {
	c := orderClinic(t)
	plain := c.review(noAllergy + penicillinBag).Note
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(plain)), "录皮试结果", "要做皮试")
	withTest := c.visitPage(plain).Sections.Checkout.(*prescription.Checkout).Due()

	c = orderClinic(t)
	saved := c.review("allergies=青霉素" + penicillinBag + "&rx.why=已核实")
	note := saved.Note
	page := "/visit/note/" + string(note)
	shows(t, c.get(care.Desk, doctor, page), "同类药过敏：青霉素类", "!录皮试结果", "!要做皮试", "!等皮试结果", "!· 用药前做皮试")
	if due := saved.Sections.Checkout.(*prescription.Checkout).Due(); due != withTest-200 {
		t.Errorf("the total is %s, and %s with a skin test of 2.00", due.Yuan(), withTest.Yuan())
	}
	c.signVisit(note)
	shows(t, c.get(care.Desk, doctor, page), "<details><summary>录皮试结果", "等皮试结果", "!要做皮试")
	c.pharmacistApproves(note)
	rx := map[string]any{"prescription": orderForm(saved).ID}
	paper := caretest.Show[parts.Sheet](c.station, care.Machine("printing"), prescription.File, rx)
	shows(t, fmt.Sprint(paper.Rows), "青霉素", "有过敏史", "!皮试")
}
