package main

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"

	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol/host/web/webtest"
)

// bureauCodes lacks the medicines, whose codes came with the hospital's list.
const bureauCodes = "名称,医保编码\n示例村卫生站,H99010100002\n石示例,D990101000001\n一般诊疗费,990000000000001-ybzlf\n"

// doLaterSteps follows the checklist's second table to a paid, insured visit.
func (n *newcomer) doLaterSteps() {
	platform, err := insurer.Open("sample-secret", "")
	n.check(err)
	gateway := httptest.NewServer(platform)
	n.Cleanup(gateway.Close)

	n.appointDeputies()
	n.step("pharmacist", "批准全县组套")
	n.inspect("starter")
	n.tickAll("items")
	n.send("/do/medicine.approve-starter", "")
	n.setUpBilling(gateway.URL)
	n.openServices()
	n.seeInsuredPatient()

	n.step("operator", "完成首笔医保结算")
	n.await("!" + saying("尚未办理"))
	if settled := platform.Books().Calls["2207"]; settled != 1 {
		n.Errorf("the insurer settled %d times", settled)
	}
}

func (n *newcomer) appointDeputies() {
	n.step("operator", "导入工作人员名册")
	n.upload([]byte("工号,姓名,单位\noperator2,郑示例,c1\nsecurity2,冯示例,c1\nauditor2,陈示例,c1\n"))
	n.send("/open", "")
	n.step("security", "为三类管理员各增设一人")
	for _, role := range []string{"operator", "security", "auditor"} {
		n.open("/identity/staff/" + role + "2")
		n.send("/do/identity.assign-roles", "roles="+role)
	}
}

func (n *newcomer) setUpBilling(gateway string) {
	n.step("operator", "导入诊断目录")
	n.importAll([]byte("诊断编码,诊断名称\nI10.x09,原发性高血压\nE11.900,2型糖尿病\n"))

	n.step("operator", "连接医保平台")
	settings := fmt.Sprintf(`{"payment": {"nationalInsurance": {"url": %q, "account": %q, "area": %q, "secret": "insurance.secret",
		"system": "01", "institution": "H99010100001", "institutionName": "示例县人民医院", "mac": "02-00-00-00-00-01",
		"ip": "127.0.0.1"}}}`, gateway+insurer.Path, insurer.Account, insurer.Area)
	n.check(os.WriteFile(filepath.Join(n.root, "settings.json"), []byte(settings), 0o600))
	n.check(os.WriteFile(filepath.Join(n.root, "insurance.secret"), []byte("sample-secret"), 0o600))
	n.xyctl("", 0, "", "settings", "apply", "settings.json", "--node", n.address("n1", 1))
	n.eventually("the node's restart", func() error {
		if !webtest.Eval[bool](n, n.tab, `fetch('/setup').then((r) => r.text()).then((s) => s.includes('以后再办的已完成 5 步'), () => false)`) {
			return os.ErrDeadlineExceeded
		}
		return nil
	})

	n.step("supervisor", "批准医保为合作方")
	n.send("/do/privacy.register",
		"partner=true to=payment.insurance title=示例县医保局 data=身份和费用 why=医保结算 ground=health contract=示例协议 until="+daysAhead(300))
	use := webtest.Eval[string](n, n.tab, `[...document.querySelector('[action="/do/privacy.assess"]').use.options]
		.find((o) => o.text.includes('示例县医保局')).value`)
	n.send("/do/privacy.assess", "use="+use+" risk=信息泄露 measures=专网传输")
	n.step("security", "批准医保为合作方")
	n.press(fmt.Sprintf(`[action="/do/privacy.admit"]:has([value=%q]) button`, use), "")
	n.step("pharmacist", "医保对码")
	n.upload([]byte(bureauCodes))
	// The list gives no workplaces, so staff need a tick.
	n.tickAll("confirm")
	n.send("/run", "")
}

func (n *newcomer) openServices() {
	n.step("scheduler", "建立科室")
	n.send("/do/appointment.set-department", "code=03 name=内科")
	n.step("scheduler", "发布门诊排班")
	n.send("/do/appointment.open", "doctor=physician date="+daysAhead(3))
	for _, login := range []string{"operator", "supervisor"} {
		n.step(login, "上线所需服务")
		n.send("-several", "ids=payment")
	}
}

func (n *newcomer) seeInsuredPatient() {
	n.as(villageDoctor)
	n.open("/identity/register")
	n.send("/do/identity.register", "name=王样例 number=990101195003071028 chosen=basic chosen=health")
	if !n.holds(element(".visit-form")) {
		n.follow(`[href^="/visit/new/"]`)
	}
	n.need(element("#shared-sets") + ".open = true")
	n.need(`((set) => (set.click(), document.querySelectorAll('#' + set.getAttribute('aria-controls') + ' [data-line]')
		.forEach((line) => line.click()), true))([...document.querySelectorAll('[data-set]')].find((e) => e.innerText.includes('高血压联合')))`)
	n.inspect("visit")
	n.signAndReview()
	n.press(`[name=insure][value=ask]`, "")
	n.await(element("[data-estimate]"))
	n.inspect("estimate")
	n.press(`[name=paid][value=cash]`, "")
	n.await(saying("元 · 已发药"))
}
