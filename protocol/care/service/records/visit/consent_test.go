package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

const (
	recordConsent = `.visit-bar a[href*="/consent/health"]`
	giveConsent   = `[action="/do/identity.consent"] button`
)

func TestConsentIsRecordedFromTheOrderFormInBrowser(t *testing.T) {
	for _, form := range []string{"/visit/new/p1", "/visit/renew/p1"} {
		d := openOrderDesk(t) // its patient is allergic to penicillin
		d.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
		d.station.Cut()
		d.open(form)
		d.set("#f-complaint", "咽痛两天")
		d.pick("rx.1.medicine", "amxl")
		d.inView(recordConsent)
		shows(t, d.text(".visit-bar"), "不核对档案里的过敏史", "!青霉素")
		d.inspectBoth("order-unchecked")
		d.until(`document.querySelector('[data-total]').innerText`) // the total moves the bar

		d.follow(recordConsent)
		d.follow(giveConsent)
		d.until(`location.pathname === '` + form + `'`)
		d.untilText("[data-alerts]", "过敏")
		shows(t, d.text("#f-complaint")+d.text(`[name="rx.1.medicine"]`), "咽痛两天", "阿莫西林")
		shows(t, d.text("#f-allergies"), "青霉素")
		shows(t, d.text(".visit-bar"), "!尚未同意")
	}
}

func TestAGuardianIsRegisteredFromTheVisitInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	child, err := d.submit("identity.register", "name=陈小测&sex=2&birth="+d.born(6))
	d.must(err)
	d.station.Cut()
	d.open("/visit/new/" + string(child))
	d.set("#f-complaint", "发热一天")
	d.follow(recordConsent)
	d.follow(`a[href*="/guardian"]`)
	const save = `[action="/do/identity.relate"] button.primary`
	d.set("[name=guardian]", sampleNumber)
	d.click(`label:has([name=relation][value="97"])`)
	d.click(`label:has([name=basis][value=birth])`)
	d.follow(save)
	shows(t, d.text(".errors"), "还没有档案")
	d.set("main [name=name]", "林测二")
	d.inspect("guardian")
	d.follow(save)
	d.follow(giveConsent)
	d.until(`location.pathname === '/visit/new/` + string(child) + `'`)
	shows(t, d.text("#f-complaint"), "发热一天")
	shows(t, d.text(".visit-bar"), "!尚未同意")
}

func TestAnOrderSavedWithoutConsentWarnsAndCannotBeSigned(t *testing.T) {
	c := orderClinic(t)
	c.saved("") // records an allergy to penicillin
	c.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
	visit := "/visit/note/" + string(c.saved(noAllergy+line(1, "阿莫西林胶囊", 250, 3)))
	shows(t, c.shown(visit), "还不能签名", "!签名密码", "严重")
}
