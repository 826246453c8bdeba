package visiting_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestVisitorsAndLocumsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := newVillages(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), Station: w.host, County: w.County(), Now: w.Now,
			Names: []string{
				card.Name, "青石村卫生站", "白水村卫生站", "石医生", "白医生", "镇医生", "青霉素", "原发性高血压", "头晕",
				"示范县人民医院",
				"政务自助机", "村委会大厅",
			},
		}
		w.host.Cut()
		w.register(w.host, hostDoctor)
		w.write(w.host, hostDoctor, "allergies=无")
		desk := sites.Serve(t, first, pagetest.On(care.Desk, lang), hostDoctor)
		desk.Open("/identity/person/" + string(w.person))
		desk.Check("offline", card.Name, card.Name)
		banner := webtest.Eval[string](t, desk.Tab, `document.querySelector('.person').innerText`)
		unknown := strings.Contains(banner, "既往史不详") || strings.Contains(banner, "History unknown")
		if !unknown || desk.Has(".person .good") {
			t.Errorf("offline, the banner is %q", banner)
		}
		desk.Open("/visit/new/" + string(w.person))
		desk.Fill("complaint", "咽痛")
		w.host.Restore()
		w.sync()
		desk.Await(`document.querySelector('.person').innerText.includes('青霉素') || /penicillin/i.test(document.querySelector('.person').innerText)`)
		if webtest.Eval[string](t, desk.Tab, `document.querySelector('[name=complaint]').value`) != "咽痛" {
			t.Error("the new banner cost what was typed")
		}
		desk.Open("/identity/person/" + string(w.person))
		desk.Check("visitor", "不属于本站", "belongs to another station")

		phone := sites.Serve(t, first, pagetest.On(care.Phone, lang), caretest.Resident(w.person))
		phone.Open("/identity/me/looks")
		phone.Check("looks", "登记了您来看病", "Registered your visit")

		w.followAsBefore()
		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), supervisor)
		portal.Open("/visiting/review")
		portal.Check("stations", "存档站点", "Holding station")
		portal.Press(`main a[href$="/v02"]`)
		portal.Check("review", "没有期限", "No end")
		portal.Press(`form:has([name=keep][value=false]) button`)
		portal.Check("reviewed", "没有待核查", "Nothing to review")

		portal.Open("/identity/locums")
		portal.Fill("site", "v01", "doctor", "vd02")
		portal.Press(`form[action="/do/identity.grant-locum"] .primary`)
		w.sync()
		portal.Open("/identity/locums")
		portal.Check("locum", "站点已收到", "Received by the station")
		portal.Press(`form[action="/do/identity.end-locum"] button`)
		portal.Check("ended", "站点尚未确认", "has not confirmed")
	}
}
