package e2e

import (
	"strings"
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

// TestOpenPagesUpdate keeps one side's page open while the other side acts. The times are logged, not judged.
func TestOpenPagesUpdate(t *testing.T) {
	w := open(t)
	for _, login := range []string{"doctor1", "pharmacist1"} {
		w.certified(t, login)
	}
	id := w.prescribed(t)
	sheet, read := "/prescription/sheet/"+id, "/prescription/read/"+id
	note := at(t, w.enter(t, "doctor1"), "/record/person/"+w.people[granny]).LinksTo("/record/note/")[0].Href
	w.signed(t, "doctor1", id)

	appears := func(b *tab, what, words string) {
		t.Helper()
		t.Logf("%s appeared after %v", what, b.until(t, words))
		if !see[bool](t, b, "window.neverReloaded === true") {
			t.Errorf("%s needed a reload", what)
		}
		b.picture(t, "live-"+strings.ReplaceAll(what, " ", "-"))
		for _, v := range webtest.Axe(t, b.ctx) {
			t.Errorf("%s: axe %s: %s", what, v, v.Places)
		}
	}
	keepOpen := func(b *tab, path, words string) {
		t.Helper()
		b.open(t, path)
		b.until(t, words)
		see[bool](t, b, "window.neverReloaded = true")
	}

	w.staffIn(t, w.desk, "doctor1")
	visit := &tab{ctx: webtest.Window(t, w.kiosk.ctx, officeWidth, officeHeight), base: w.desk.base, mm: w.desk.mm}
	keepOpen(w.desk, sheet, "审核结果自动更新")
	keepOpen(visit, strings.Replace(note, "/record/", "/visit/", 1), "待药师审核")
	w.signed(t, "pharmacist1", id)
	appears(w.desk, "the review", "替本人选取药地点")
	appears(visit, "the review on the visit page", "患者选择本站取药")

	phone := w.newPhone(t)
	w.signIn(t, granny)
	w.kiosk.open(t, "/prescription/places/"+id)
	w.kiosk.say(t, w.a.Title)
	w.kiosk.open(t, "/identity/me/mobile")
	w.kiosk.say(t, "转到手机上办")
	w.scan(t, phone, granny)
	w.signIn(t, granny)
	keepOpen(w.kiosk, read, "一共")
	phone.open(t, read)
	phone.until(t, "一起缴费")
	phone.say(t, "在这个卫生站取，一起缴费")
	appears(w.kiosk, "the joint bill", "待缴费")
	phone.until(t, "这次看病的费用一起缴")
	phone.say(t, "去缴费")
	phone.find(t, "微信支付")
	phone.until(t, "Confirm")
	phone.say(t, "Confirm")
	phone.say(t, "返回商户")
	phone.until(t, "缴费成功")
	appears(w.kiosk, "the payment", "已缴费")

	keepOpen(phone, read, "取药码")
	doctor := w.enter(t, "doctor1")
	slip := at(t, doctor, at(t, doctor, "/prescription/counter").LinksTo("/prescription/counter?code=")[0].Href)
	submit(t, doctor, slip, "/do/prescription.hand-out", map[string]string{"batch": "B2601", "paid": "prepaid"})
	appears(phone, "the hand-out on the phone", "已取药")
	appears(w.desk, "the hand-out", "已取药")
}
