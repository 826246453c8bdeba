package endings

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestPagesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newCounty(t, services)
		p, other := c.register(c.v01, "林示甲"), c.register(c.v01, "林示乙")
		visit, question := c.payCash(c.v01, c.book(c.v01, p, "d01")), c.payCash(c.v01, c.ask(c.v01, other, "d02"))
		sites := pagetest.Sites{
			Services: services, Station: c.v01.Site, County: c.hq.Site, Now: c.Now,
			Names: []string{"林示甲", "林示乙", "曾内科", "冼心管", "邝妇科", "妇科", "内科", "青石村卫生站"},
		}

		c.v01.Cut()
		desk := sites.Serve(t, first, pagetest.On(care.Desk, lang), c.v01.doctor)
		desk.Open("/identity/person/" + string(p.ID))
		desk.Press(`.tabs [href$="/endings"]`)
		desk.Press(`main [href="` + care.EndingPath(p.ID) + `"]`)
		desk.Check("before", "登记迁出本县", "Record a move out of the county")
		desk.Press(`[action="/do/ending.move-out"] button`)
		desk.Check("offline", "居民已迁出本县", "has left the county")
		c.v01.Restore()
		c.Settle()
		desk.Await(`document.querySelectorAll("#live tbody tr").length == 1`)
		desk.Check("settled", "已取消", "Cancelled")
		desk.Press(`[action="/do/ending.move-back"] button`)
		c.Settle()
		c.v01.Cut()
		desk.Open("/")
		desk.Press(`main [href="/ending/step/` + string(ending.StepRef(visit).ID) + `"]`)
		desk.Check("step", "请联系居民重新办理", "arrange it again")
		desk.Fill("note", "OK")
		desk.Press(`[action="/do/ending.acknowledge"] button`)
		c.want("the doctor's tasks", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 0)

		officer := sites.Serve(t, first, pagetest.On(care.Portal, lang), security)
		officer.Open("/identity/staff/d02")
		officer.Check("account", "停用只禁止登录", "only stops sign-in")
		officer.Fill("reason", "OK")
		officer.Press(`button[name="left"]`)
		officer.Check("left", "已离岗", "Has left")
		c.Settle()
		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), supervisor)
		portal.Open("/ending")
		portal.Check("departures", "已移交，待处理", "Handed over")
		portal.Open("/")
		portal.Press(`main [href^="/consult/reassign/"]`)
		portal.Check("reassign", "结束问诊并退费", "Close and refund")
		portal.Fill("doctor", "d01")
		portal.Press(`[action="/do/consult.reassign"] button`)
		c.want("the new doctor", read[consultation.Case](c.hq, question.Kind, question.ID).Doctor, care.ID("d01"))
	}
}
