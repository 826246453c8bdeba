package visit_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestAWeightInJinIsAskedAboutInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.open("/")
	d.register("陈小测", d.born(6), func() {
		d.tabTo(`[name="guardian.name"]`, "林测二\t\t1995")
		d.click(`[name="guardian.relation"][value="52"]`)
		d.click(`[name="guardian.basis"][value=household]`)
	})
	d.keys("38.9")
	d.tabTo(`[name="vitals.weight"]`, "40")
	d.feverNote()
	d.pick("rx.1.medicine", "布洛芬")
	d.keys("400")
	d.untilText("[data-alerts]", "如果称的是斤，请改填 20")
	d.inspect("weight-preview")
	d.follow(saveButton)
	shows(t, d.text(`[data-field="vitals.weight"]`), "如果称的是斤，请改填 20")
	d.inspect("weight-asked")
	d.click(`[name="vitals.weightConfirmed"]`)
	d.follow(saveButton)
	shows(t, d.text("main"), "体温 38.9 ℃，体重 40 kg")
}

func TestACorrectedWeightIsAskedAboutInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	note := d.saved("person=" + string(d.pupil()) + "&vitals.weight=20")
	d.open("/record/note/" + string(note) + "?correct=true")
	d.set(`#correct [name="findings"]`, "体重 84 kg。\n神清")
	d.set(`#correct [name="why"]`, "输错了")
	d.follow(`#correct .primary`)
	shows(t, d.text("#correct"), "如果称的是斤，请改填 42")
	d.inspect("weight-corrected")
	d.click(`[name="findingsConfirmed"]`)
	d.follow(`#correct .primary`)
	shows(t, d.text("main"), "体重 84 kg", "!如果称的是斤")
}
