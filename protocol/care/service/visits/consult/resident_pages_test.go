package consult_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func residentDisplays() []pagetest.Display {
	return []pagetest.Display{
		pagetest.ElderKiosk(), pagetest.On(care.Kiosk, screen.English), pagetest.On(care.Phone, screen.Chinese),
	}
}

func (f *fixture) person(id care.ID) (p care.Person) {
	f.Settle()
	f.station.Look(func(r protocol.Reader) (err error) {
		p, _, err = care.StoredPerson(r, id)
		return err
	})
	return p
}

func (f *fixture) givePhone(id care.ID) {
	p := f.person(id)
	p.Phone = "13800138000"
	f.station.Seed(care.ResidentKind.Ref(id), id, &p)
	f.Settle()
}

// inView is a script that tells whether an element is on the screen and not covered.
func inView(selector string) string {
	return fmt.Sprintf(`{ const e = document.querySelector(%q), r = e.getBoundingClientRect();
		e.contains(document.elementFromPoint(r.left + r.width / 2, r.top + r.height / 2)) }`, selector)
}

// repaintFolded repaints the live region as the host renders it, with every fold closed.
const repaintFolded = `document.dispatchEvent(new CustomEvent('live:html', {detail:
	'<hx-partial hx-target="#live">' + live.innerHTML.replaceAll(' open=""', '') + '</hx-partial>'}))`

func TestPrescriptionPageLeadsWithMedicinesInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for _, d := range residentDisplays() {
		r := newRegular(t)
		r.county.OpenSMSRoute()
		r.givePhone(patient.ID)
		sites := r.sites()
		sites.Names = []string{"青石村卫生站", "氨氯地平片", "多喝水"}
		b := sites.Serve(t, browser, d, patient)
		path := "/prescription/read/" + string(r.rx)
		check := func(name, zh, en string) {
			t.Helper()
			b.Check(name, zh, en)
			if !b.Has("#live > .prescribed:first-child li") {
				t.Errorf("%s: the medicines do not come first: %s", name, b.Text())
			}
			const controls = `[...document.querySelectorAll('#live :is(a, button, summary)')].filter((e) => e.checkVisibility()).length`
			if n := webtest.Eval[int](t, b.Tab, controls); n > 4 {
				t.Errorf("%s has %d controls, want at most 4", name, n)
			}
			b.Fits(name)
		}
		b.Open(path)
		check("unpaid", "去缴费", "Pay")

		r.do(r.station, villageDoctor, "payment.cash", form{"order": care.OrderID(chart.PrescriptionKind.Ref(r.rx)), "shown": 500})
		r.Settle()
		if d.Channel == care.Kiosk {
			r.station.Cut()
		}
		b.Open(path)
		check("paid", "已缴费 5.00 元", "5.00 yuan paid")
		b.Press(`[action="/do/prescription.remind"] button`)
		check("sms-off", "还差一步", "One more step")
		if b.Has(`#live .notice.good ~ .notice.good`) || strings.Contains(b.Text(), "已添加") {
			t.Errorf("a reminder that cannot arrive is called added: %s", b.Text())
		}
		b.Await(inView("#sms > summary"))
		b.Await(`!document.querySelector('#sms > summary').click()`)
		if d.Channel == care.Kiosk {
			b.Await(inView("#sms button"))
		}
		b.Await(`!document.querySelector('#more > summary').click()`)
		webtest.Eval[bool](t, b.Tab, repaintFolded)
		b.Check("unfolded", "发送记录保存 3 年", "kept for 3 years")
		b.Press(`#sms [action="/do/identity.turn-on-sms"] button`)
		check("sms-on", "已添加用药提醒", "Reminder added")
	}
}

func TestAWarningStandsAboveTheMedicinesInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	r := newRegular(t)
	r.do(r.county, doctor, "prescription.cancel", form{"prescription": r.rx, "why": "Wrong dose"})
	b := r.sites().Serve(t, browser, pagetest.On(care.Phone, screen.Chinese), patient)
	b.Open("/prescription/read/" + string(r.rx))
	b.Check("cancelled", "已作废", "")
	if !b.Has("#live > .notice.warn:first-child + .prescribed") {
		t.Errorf("the cancellation does not come first: %s", b.Text())
	}
}

func TestMessageSettingsTurnSMSOnInOnePressInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for _, d := range residentDisplays() {
		f := setUp(t)
		f.county.OpenSMSRoute()
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now, Names: []string{"小禾"}}
		for id, who := range map[care.ID]care.Actor{patient.ID: patient, "child": f.mother(false)} {
			b := sites.Serve(t, browser, d, who)
			b.Open("/identity/me/wishes")
			b.Check(fmt.Sprint(id, "-no-number"), "登记手机号", "mobile number")
			if b.Has("[name=sms]") {
				t.Errorf("%s: without a number, the page has a box that would be refused", id)
			}
			f.givePhone(id)
			b.Open("/identity/me/wishes")
			b.Check(fmt.Sprint(id, "-offer"), "发送记录保存 3 年", "kept for 3 years")
			b.Press("main .primary")
			if !f.person(id).Notices.SMS || b.Has(".errors") {
				t.Errorf("%s: one press has not turned SMS on: %s", id, b.Text())
			}
		}
	}
}

func TestAPhotoIsShownAndNamedInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600, webtest.Seeing)
	r := newRegular(t)
	_, picture, err := testBlobs.Read(storedPhoto(t).Ref)
	r.must(err)
	file := filepath.Join(t.TempDir(), "rash.png")
	r.must(os.WriteFile(file, picture, 0o600))
	sites := r.sites()
	sites.Names = []string{"曾内科", "冼心管", "青石村卫生站", "氨氯地平片", "二甲双胍片"}
	for _, d := range residentDisplays() {
		b := sites.Serve(t, browser, d, patient)
		for page, step := range map[string]string{"ask": "describe", "renew": "documents"} {
			b.Open("/consult/" + page + "/d2")
			if !b.Has("[data-attached=photo][hidden]") {
				t.Errorf("%s names a photo before one is taken", page)
			}
			b.Await(fmt.Sprintf(`!document.querySelector('.answers [data-step=%s]').click()`, step))
			if d.Channel == care.Phone {
				r.must(chromedp.Do(b.Tab, chromedp.SetUploadFiles("#f-photo", []string{file})))
			} else {
				b.Await(`!document.querySelector('[data-shoot]').click()`)
				b.Await(`!document.querySelector('video').hidden`)
				b.Await(`!document.querySelector('[data-shoot]').click()`)
			}
			b.Await(`document.querySelector('.photo-preview')?.clientHeight > 20`)
			b.Check(page+"-preview", "拍好了", "Taken")
			b.Fits(page + "-preview")
			b.Await(`!document.querySelector('form-step:not([hidden]) .primary').click()`)
			b.Check(page+"-confirm", "带上 1 张照片", "One photo attached")
		}
	}
}
