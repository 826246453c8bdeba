package visit_test

import (
	"testing"
	"time"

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
		shows(t, d.text(".visit-bar"), "保存后才核对过敏史", "!青霉素")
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

func TestAnOrderedTreatmentIsChargedOnlyOnceItCanBeRecorded(t *testing.T) {
	for _, feeFirst := range []bool{false, true} {
		c := orderClinic(t)
		c.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
		shows(t, c.shown(newVisit), "保存后才核对过敏史", "做治疗或检查前要先登记同意")
		note := c.saved(dressings)
		c.expectProposed(note, "10.00")
		want := "HY×2 26.00"
		if feeFirst {
			c.payCash(note, "")
			want = "HY×2 16.00"
		}
		c.Advance(time.Minute)
		c.station.Register("p1", care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07"}, care.ConsentHealth)
		shows(t, c.shown("/prescription/injections"), "换药")
		if feeFirst { // as any order that a checkout has passed over
			c.perform(note, "outcome=done&count=2", "")
		}
		c.expectProposed(note, want)
	}
}

func TestACriticalVitalSignRingsWithoutHealthConsent(t *testing.T) {
	c := orderClinic(t)
	c.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
	c.saved("vitals.systolic=128&vitals.diastolic=80")
	shows(t, c.doctorsTasks(), "!危急")
	c.saved("vitals.systolic=210&vitals.diastolic=125")
	shows(t, c.doctorsTasks(), vitalsAlarm, "210/125")
}
