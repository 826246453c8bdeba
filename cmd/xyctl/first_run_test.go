package main

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/protocol/host/web/webtest"
)

const (
	villageDoctor   = "shi"
	signingPassword = "qianming2030"

	// Of the short path, beside sign-ins and the visit.
	maxForms  = 21 // one asks about the resident list's unknown columns
	maxPeople = 5
)

func daysAhead(n int) string { return time.Now().AddDate(0, 0, n).Format(time.DateOnly) }

func TestTheRunbookLeadsFromEmptyMachinesToTheFirstPatientAndThenToInsurance(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes and a browser")
	}
	n := &newcomer{installation: &installation{T: t, root: t.TempDir(), ports: map[string]int{}}, passwords: map[string]string{}}
	var err error
	n.bin, err = programs.Tested(t.Context())
	n.check(err)
	n.notePasswords(n.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--backups", "offsite", n.base("n1")))
	n.tab = webtest.Browser(t, 1366, 768)

	n.bringFiles()
	n.approve()
	n.joinStation() // the second and last command
	n.certify()
	n.fillStation()
	forms := n.forms
	n.seeFirstPatient()
	t.Logf("%d forms and %d people before the first visit", forms, n.accounts)
	if forms > maxForms || n.accounts > maxPeople {
		t.Errorf("want at most %d forms and %d people", maxForms, maxPeople)
	}
	n.step("operator", "接诊首位患者")
	n.await(saying("已完成 13 步，共 13 步"))
	n.inspect("checklist")

	n.doLaterSteps()
}

func (n *newcomer) bringFiles() {
	n.step("operator", "导入开站名册")
	n.upload(stationsFile())
	n.send("/open", "")
	n.notePasswords(n.text())
	n.step("operator", "导入工作人员名册")
	n.upload(workbook(staffRoster))
	n.inspect("staff")
	n.send("/open", "")
	n.notePasswords(n.text())
	n.step("operator", "导入收费标准")
	n.importAll(workbook(priceList))
	n.step("operator", "导入医院药品清单")
	n.importAll(n.medicinesFile())
}

func (n *newcomer) approve() {
	n.step("security", "批准角色")
	n.send("/all/roles", "")
	n.noteEnrolmentCodes(n.text())
	n.step("supervisor", "批准资质证件")
	n.send("/all/papers", "")
	n.step("pharmacist", "启用药品")
	n.inspect("drafts")
	n.tickAll("drafts")
	n.press(`form:has([type=checkbox][name=drafts]) button`, "")
	n.need(saying("没有等审核的药品"))
	n.step("supervisor", "决定无药师审核时能否先发药")
	n.need("!" + element("[name=enabled]:checked"))
	n.need(`document.querySelectorAll('[name=medicines]:checked').length === 1`) // amlodipine
	n.inspect("offline")
	n.send("/do/prescription.offline-policy", "enabled=true")
	n.need(element("[name=enabled][value=true]:checked"))
}

func (n *newcomer) joinStation() {
	n.step("operator", "接入卫生站主机")
	n.send("/all/codes", "")
	code := regexp.MustCompile(`xyctl join "(.*?)"`).FindStringSubmatch(n.text())[1]
	n.xyctl("v01", 0, "fingerprint=", "join", code, n.base("v01"))
}

func (n *newcomer) certify() {
	for _, login := range []string{"pharmacist", villageDoctor} {
		n.as(login)
		n.menu("电子签名")
		n.send("/do/signature.ask", "secret.text="+signingPassword+" secret.again="+signingPassword)
	}
	n.step("security", "核准签名证书")
	n.await(`document.querySelectorAll('[action$="/certificates"] [name=pick]').length === 2`)
	n.tickAll("pick")
	n.send("/all/certificates", "")
}

func (n *newcomer) fillStation() {
	n.as(villageDoctor)
	n.open("/medicine")
	n.await(fmt.Sprint(`document.querySelectorAll('main tbody tr').length === `, len(products))) // all have arrived
	n.menu("批量导入", "送货单")
	n.importAll(stockFile())
	n.menu("批量导入", "居民名册")
	n.importAll(workbook(residentList), "序号", "户主姓名")
}

const visitNote = "complaint=头晕咽痛 illness=两天 past=不详 allergies=不详 findings=神清 diagnosis=原发性高血压 code=I10.x09 plan=按时服药"

// seeFirstPatient sees a man who cannot say what he takes or is allergic to.
func (n *newcomer) seeFirstPatient() {
	n.open("/identity/find?q=" + url.QueryEscape("梁示例"))
	n.follow(`td a`)
	address := webtest.Eval[string](n, n.tab, "location.pathname")
	person := address[strings.LastIndex(address, "/")+1:]
	n.open("/identity/person/" + person + "/consent/health")
	n.send("/do/identity.consent", "")

	n.open("/visit/new/" + person)
	n.prescribe(0, "阿莫西林胶囊", "0.5", "tid")
	n.prescribe(1, "布洛芬缓释胶囊", "0.3", "bid")
	for _, words := range []string{"对这种药或同类药过敏", "容易大出血"} {
		n.eventually("the serious warning "+words, func() error {
			if shown := n.seriousAlerts(); !strings.Contains(shown, words) {
				return fmt.Errorf("the serious alerts are %q in %s", shown, n.text())
			}
			return nil
		})
	}
	n.inspect("warnings")
	n.prescribe(1, "", "", "")
	n.prescribe(0, "苯磺酸氨氯地平片", "5", "qd")
	n.signAndReview()
	n.press(`[name=paid][value=cash]`, "")
	n.await(saying("已收费 14.20 元 · 已发药")) // the county's visit fee and one pack
	n.menu("退药退费")
	n.need(saying("批号 B0")) // of the imported stock
}

func (n *newcomer) prescribe(line int, medicine, dose, often string) {
	n.Helper()
	days, route := "7", "1"
	if medicine == "" {
		days, route = "", ""
	}
	for _, f := range [][2]string{{"medicine", medicine}, {"dose", dose}, {"often", often}, {"route", route}, {"days", days}} {
		field := element(fmt.Sprintf(`[name="rx.%d.%s"]`, line+1, f[0]))
		// A browser sends both events for what is typed or chosen. The alerts follow the first.
		n.need(fmt.Sprintf(`((e) => {
			e.value = %q;
			return ['input', 'change'].every((type) => e.dispatchEvent(new Event(type, {bubbles: true})));
		})(%s)`, f[1], field))
	}
}

func (n *newcomer) seriousAlerts() string {
	return webtest.Eval[string](n, n.tab, `[...document.querySelectorAll('[data-alerts] .mark')]
		.map((e) => e.textContent).filter((text) => text.includes('严重')).join(' ')`)
}

// signAndReview saves the open visit, and comes back to it once the pharmacist has signed.
func (n *newcomer) signAndReview() {
	n.press(`[action="/do/record.write"] .primary[name="rx.asked"]`, visitNote)
	n.send("/do/signature.sign", "password.text="+signingPassword)
	visit := strings.TrimPrefix(webtest.Eval[string](n, n.tab, "location.href"), n.origin)

	n.as("pharmacist")
	n.menu("审核处方")
	n.follow(`[href^="/prescription/sheet/"]`)
	n.send("/do/signature.sign", "password.text="+signingPassword)

	n.as(villageDoctor)
	n.open(visit)
	n.await(saying("患者选择本站取药"))
}
