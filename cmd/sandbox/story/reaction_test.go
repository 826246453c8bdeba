package story

import (
	"path"
	"strings"
	"testing"
)

// TestAReleasedStationObeysADoseStoppedForAReaction has a released station dispense two infusions. Its form knows no
// reaction, so its doctor records one in the portal.
func TestAReleasedStationObeysADoseStoppedForAReaction(t *testing.T) {
	if !releasedSince("0.5") {
		t.Skip("this test fills in the visit page of 0.5")
	}
	ctx, s, press := withSigners(t)
	desk, pharmacist, portal, person := s.atDesk, s.doctor, s.scheduler, s.person(villager)
	noError(t, s.enter(ctx, portal, "doctor1"))
	password := fields{"password.text": signingPassword}

	visit := "/visit/note/" + path.Base(press(desk, "/visit/new/"+person, "record.write", fields{
		"complaint": "咽痛", "illness": "两天", "past": "无特殊", "allergies": "无", "findings": "扁桃体化脓",
		"diagnosis": "急性扁桃体炎", "plan": "输液", "rx.asked": "true",
		"rx.1.medicine": "注射用青霉素钠", "rx.1.dose": "1.92", "rx.1.test": "before",
		"rx.1.route": "404", "rx.1.often": "bid", "rx.1.days": "1", "rx.1.group": "1", "rx.1.rate": "50",
		"rx.2.medicine": "0.9%氯化钠注射液", "rx.2.dose": "250",
		"rx.2.route": "404", "rx.2.often": "bid", "rx.2.days": "1", "rx.2.group": "1", "rx.2.rate": "50",
	}))
	press(desk, visit, "signature.sign", password)
	page, err := desk.Open(ctx, visit)
	noError(t, err)
	sheet, err := page.Link("/prescription/sheet/")
	noError(t, err)
	id := path.Base(sheet.Href)
	treatment := "/prescription/treatment/" + id
	press(pharmacist, "/signature/of/prescription/"+id, "signature.sign", password)
	press(desk, treatment, "prescription.skin-test", fields{"result": "negative"})
	awaitText(ctx, t, desk, visit, "患者选择本站取药，收费发药")
	press(desk, visit, "prescription.checkout", fields{"paid": "cash"})
	awaitText(ctx, t, desk, treatment, "记录给药")

	const allergic = "对这种药或同类药过敏"
	checks := func() string { return strings.Join(alerts(ctx, t, desk, person, "阿莫西林胶囊 0.5 tid"), "\n") }
	if before := checks(); strings.Contains(before, allergic) {
		t.Fatalf("before the reaction the checks say %s", before)
	}
	press(portal, treatment, "prescription.administer", fields{"outcome": "reaction", "remark": "全身皮疹"})

	awaitText(ctx, t, desk, "/identity/person/"+person, "给药时出现反应")
	wantText(t, checks(), allergic)
	awaitText(ctx, t, desk, treatment, "中途停止", "全身皮疹", "!记录给药")
}
