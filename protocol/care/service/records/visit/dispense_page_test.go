package visit_test

import (
	"fmt"
	"net/url"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web"
)

func TestDispensingPageLeadsWithTodaysQuantityAndTheSkinTest(t *testing.T) {
	c := newStaffedClinic(t)
	note, id := c.approvedBag("", chart.SkinNegative)
	c.receive("penicillin", 9) // a day takes 4 vials, and the course 8
	page := "/prescription/checkout/" + string(id)
	c.charge(note, "paid=cash")
	c.handOut(note, dayOfBags+"&batch=B1&batch=B2")
	c.giveFirstDay(id)
	c.charge(note, "paid=cash")
	shows(t, c.get(care.Desk, c.dispenser, page), "<strong>本次发 4 支</strong>", "皮试阴性", "!<strong>8 支", "!药不够")
}

// receive leaves so many packs that can be dispensed.
func (c *clinic) receive(medicine care.ID, packs int) {
	c.t.Helper()
	c.station.Do(doctor, "prescription.stop-batch", prescription.BatchDecision{Place: "v01", Medicine: medicine, Batch: "B1", Why: "破损"})
	expires := c.Now().AddDate(1, 0, 0).Format(time.DateOnly)
	c.station.Do(doctor, "prescription.stock-in", map[string]any{
		"place": "v01", "medicine": medicine, "batch": "B2", "expires": expires, "packs": packs,
	})
}

func TestDispensingPageSaysWhatIsShortToday(t *testing.T) {
	c := newStaffedClinic(t)
	_, id := c.approvedBag("", chart.SkinNegative)
	c.receive("penicillin", 3)
	c.sees(c.dispenser, "/prescription/checkout/"+string(id), "药不够")
}

func offlineClinic(t *testing.T) *clinic {
	c := orderClinic(t)
	c.County().Do(supervisor, "prescription.offline-policy", prescription.LaterReview{
		OfflineRules: prescription.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"ambroxol"}},
		Wait:         10,
	})
	c.Settle()
	return c
}

func TestReturnedPrescriptionPromisesNoEarlyHandOut(t *testing.T) {
	c := offlineClinic(t)
	page := c.review(noAllergy + ambroxol)
	c.signVisit(page.Note)
	c.Settle()
	shows(t, c.visitText(page.Note), "可以先发药")
	id := orderForm(page).ID
	c.County().Do(caretest.Staff("ph01", care.Pharmacist), "prescription.return", c.County().ReturnForm(id, "剂量不对"))
	c.Settle()
	revision := url.QueryEscape(orderForm(c.visitPage(page.Note)).Revision)
	c.amend(page.Note, "rx.where=here&rx.asked=true&rx.valid=1&prescription="+string(id)+"&revision="+revision+line(1, "盐酸氨溴索片", 30, 2))
	c.signVisit(page.Note)
	c.Settle()
	shows(t, c.visitText(page.Note), "药师退回过的处方要先审核", "!可以先发药")
}

func TestUnlistedMedicineIsNamedBeforeTheSignature(t *testing.T) {
	const warning = "须等联网审核后才能发药：苯磺酸氨氯地平片不在县里允许先发的药品里"
	c := offlineClinic(t)
	amlodipine := line(1, "苯磺酸氨氯地平片", 5, 7)
	unlisted, listed := c.review(amlodipine).Note, c.review(ambroxol).Note
	shows(t, c.visitText(unlisted), "!须等联网")
	c.down.Store(true)
	shows(t, c.visitText(unlisted), warning)
	shows(t, c.visitText(listed), "!须等联网")
	shows(t, c.previewed(amlodipine), "不在县里允许先发的药品里")
}

func TestApprovalDuringAnOfflineCheckoutCompletesTheSale(t *testing.T) {
	c := offlineClinic(t)
	c.station.Cut()
	page := c.review(noAllergy + ambroxol)
	c.signVisit(page.Note)
	in := map[string]any{"prescription": orderForm(page).ID}
	open := caretest.Show[prescription.CounterPage](c.station, doctor, "prescription.offline", in).Checkout
	c.station.Restore()
	c.pharmacistApproves(page.Note)
	form := formOf(open.Hidden).Encode() + "&paid=cash&packs=1&batch=B1&verified=已核对"
	_, err := c.submit(open.Action, form)
	c.must(err)
	shows(t, c.visitText(page.Note), "已发药", "!补审")
	if _, err := c.submit(open.Action, form); err == nil {
		t.Error("the form was booked twice")
	}
}

func TestMedicationListShowsBothHalvesOfASwitch(t *testing.T) {
	const sheet = "/taking/sheet/p1"
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	note := c.review(line(1, valsartan, 80, 7) + c.about(enalapril, "&rx.stop=@")).Note
	shows(t, c.shown(sheet), "!"+valsartan)
	c.signVisit(note)
	shows(t, c.shown(sheet), valsartan, "还在等药师审核", "!每次用")
	c.pharmacistApproves(note)
	shows(t, c.shown(sheet), "× "+enalapril, valsartan, "还没有取", "每次用", "!没有正在用的药")
	for _, channel := range []care.Channel{care.Kiosk, care.Phone} {
		shows(t, c.get(channel, caretest.Resident("p1"), "/taking/list"), valsartan)
	}
	shows(t, c.printedList(), valsartan, "还没有取")
	c.payCash(note, "")
	c.reviewed(line(1, valsartan, 80, 7))
	shows(t, c.shown(sheet), "!还没有取")
	saysOnce(t, c.shown(sheet), valsartan)
}

func (c *clinic) printedList() string {
	request := c.station.Do(doctor, "taking.print", map[string]any{"person": "p1"}).About.ID
	return fmt.Sprint(caretest.Show[parts.Sheet](c.station, care.Machine("printing"), "taking.file", map[string]any{"print": request}))
}

func TestMedicationListLeavesOutAProtectedPrescription(t *testing.T) {
	c := orderClinic(t)
	c.openProtected()
	c.reviewed("diagnosis=精神分裂症&code=F20.9" + twoPacks)
	shows(t, c.printedList()+c.get(care.Kiosk, caretest.Resident("p1"), "/taking/list"), "!氨氯地平")
}

func TestThePharmacistsMenuDropsACancelledPrescription(t *testing.T) {
	c := offlineClinic(t)
	page := c.review(noAllergy + ambroxol)
	c.signVisit(page.Note)
	expect := func(want int) {
		t.Helper()
		c.Settle()
		frame := screen.Chrome{Nav: []screen.NavItem{{Href: "/prescription/queue"}}}
		in := map[string]any{"paths": []string{frame.Nav[0].Href}}
		caretest.Show[web.Framed](c.County(), caretest.Staff("ph01", care.Pharmacist), "today.menu", in).Frame(&frame)
		if got := frame.Nav[0]; got.Count != want || got.CountUnknown {
			t.Errorf("the menu has %+v, want %d", got, want)
		}
	}
	expect(1)
	c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": orderForm(page).ID, "why": "写错"})
	expect(0)
}
