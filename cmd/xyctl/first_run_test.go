package main

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol/care/service/medicine/starter"
	"xiangyi/protocol/host/web/webtest"
)

const (
	villageDoctor   = "shi"
	signingPassword = "qianming2030"
	listedProducts  = 100 // about what a village station stocks
)

func daysAhead(n int) string { return time.Now().AddDate(0, 0, n).Format(time.DateOnly) }

func TestTheChecklistLeadsFromInitToAPaidInsuredVisit(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes and a browser")
	}
	n := &newcomer{installation: &installation{T: t, root: t.TempDir(), ports: map[string]int{}}, passwords: map[string]string{}}
	var err error
	n.bin, err = programs.Tested(t.Context())
	n.check(err)
	platform, err := insurer.Open("sample-secret", "")
	n.check(err)
	gateway := httptest.NewServer(platform)
	t.Cleanup(gateway.Close)
	n.notePasswords(n.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--backups", "offsite", n.base("n1")))
	n.tab = webtest.Browser(t, 1366, 768)

	products, stock, codes := countyLists()
	n.appointStaff()
	n.rollOut()
	n.certify()
	n.fillPharmacy(products, stock)
	n.setUpBilling(gateway.URL, codes)
	n.openServices()
	n.seePatient()

	n.step("operator", "完成首笔医保结算")
	n.await(saying("已完成 24 步，共 24 步"))
	n.inspect("checklist")
	if settled := platform.Books().Calls["2207"]; settled != 1 {
		t.Errorf("the insurer settled %d times", settled)
	}
	t.Logf("%d forms with %d typed fields, beside the sign-ins and new passwords of %d people; %d cells in files, for %d products",
		n.forms, n.fields, n.accounts, n.cells, listedProducts)
	if n.forms > 50 {
		t.Errorf("the first insured visit takes %d forms, want at most 50", n.forms)
	}
}

// countyLists are a hospital's drug list of five cells a product, a station's stock sheet and the bureau's codes.
func countyLists() (products, stock, codes string) {
	products = "药品名称,规格,生产企业,零售价,批准文号\n"
	stock = "药品名称,批号,有效期至,数量,生产日期\n"
	codes = "名称,批准文号,医保编码\n示例村卫生站,,H99010100002\n石示例,,D990101000001\n一般诊疗费,,990000000000001-ybzlf\n"
	for i, g := range starter.Generics()[:listedProducts] {
		products += fmt.Sprintf("%s,%s,示例制药厂,5.00,国药准字H9903%04d\n", g.Names[0], g.Specification, i)
		stock += fmt.Sprintf("%s,B%03d,%s,20,%s\n", g.Names[0], i, daysAhead(500), daysAhead(-100))
		codes += fmt.Sprintf(",国药准字H9903%04d,XZ99%019d\n", i, i)
	}
	return products, stock, codes
}

func (n *newcomer) appointStaff() {
	staff := [][2]string{
		{"supervisor", "supervisor"}, {"scheduler", "scheduler"}, {"physician", "county-doctor"}, {"finance", "finance"},
		{"pharmacist1", "pharmacist"}, {"pharmacist2", "pharmacist"},
		{"operator2", "operator"}, {"security2", "security"}, {"auditor2", "auditor"},
	}
	file := "工号,姓名,登录名,机构,手机号\n"
	for i, s := range staff {
		file += fmt.Sprintf("%s,%c示例,%[1]s,c1,1380000090%[3]d\n", s[0], []rune("赵钱孙李周吴郑冯陈")[i], i)
	}
	n.step("operator", "开设县级业务账号")
	n.menu("批量导入", "工作人员名册")
	n.importAll(file)
	n.notePasswords(n.text())
	n.step("security", "为三类管理员各增设一人")
	for _, s := range staff {
		n.open("/identity/staff/" + s[0])
		n.send("/do/identity.assign-roles", "roles="+s[1])
	}
	n.step("scheduler", "建立科室")
	n.send("/do/appointment.set-department", "code=03 name=内科")
}

func (n *newcomer) rollOut() {
	n.step("operator", "登记村卫生站")
	n.upload("站点编号,卫生站名称,工号,姓名,职称,资格证号,资格取得日期,执业证号,执业注册日期,份额科室,份额,联系电话\n" +
		"v01,示例村卫生站,shi,石示例,乡村医生,SL-Z-1,2012-09-14,SL-R-1,2013-03-21,内科,10,13800000911\n")
	n.send("/open", "")
	n.notePasswords(n.text())
	for _, approval := range [][2]string{{"security", "/roles"}, {"supervisor", "/papers"}, {"scheduler", "/quotas"}, {"operator", "/codes"}} {
		n.step(approval[0], "登记村卫生站")
		n.follow(`td [href^="/onboarding/"]`)
		n.send(approval[1], "")
	}
	code := regexp.MustCompile(`xyctl join "(.*?)"`).FindStringSubmatch(n.text())[1]
	n.xyctl("v01", 0, "fingerprint=", "join", code, n.base("v01"))
}

func (n *newcomer) certify() {
	signers := []string{"pharmacist1", villageDoctor}
	for _, login := range signers {
		n.as(login)
		n.menu("电子签名")
		n.send("/do/signature.ask", "secret.text="+signingPassword+" secret.again="+signingPassword)
	}
	for range signers {
		n.step("security", "核准首张签名证书")
		n.follow(`#live > .table:first-child [href^="/signature/key/"]`)
		n.send("/do/signature.approve", "")
	}
}

func (n *newcomer) fillPharmacy(products, stock string) {
	n.step("pharmacist1", "批准基础药品目录")
	n.inspect("starter")
	n.send("/do/medicine.approve-starter", "")
	n.step("pharmacist1", "导入医院药品清单")
	n.importAll(products)
	n.step("pharmacist2", "启用药品")
	for !n.holds(saying("没有等审核的药品")) {
		n.send("/do/medicine.accept", "")
	}
	n.step("supervisor", "决定无药师审核时能否先发药")
	n.send("/do/prescription.offline-policy", "")
	n.step("supervisor", "导入期初库存")
	n.as(villageDoctor)
	const perPage = 12
	n.open(fmt.Sprint("/medicine?perPage=", perPage, "&page=", listedProducts/perPage+1))
	n.await(fmt.Sprint(`document.querySelectorAll('main tbody tr').length === `, listedProducts%perPage)) // all have arrived
	n.menu("批量导入", "送货单")
	n.importAll(stock)
}

func (n *newcomer) setUpBilling(gateway, codes string) {
	n.step("operator", "填写卫生站收费标准")
	n.send("/roll/fees", "ybzlf=10 zs-im=2")
	n.send("/run", "")
	n.step("operator", "导入诊断目录")
	n.importAll("诊断编码,诊断名称\nI10.x09,原发性高血压\nE11.900,2型糖尿病\n")

	n.step("operator", "连接医保平台")
	settings := fmt.Sprintf(`{"payment": {"nationalInsurance": {"url": %q, "account": %q, "area": %q, "secret": "insurance.secret",
		"system": "01", "institution": "H99010100001", "institutionName": "示例县人民医院", "mac": "02-00-00-00-00-01",
		"ip": "127.0.0.1"}}}`, gateway+insurer.Path, insurer.Account, insurer.Area)
	n.check(os.WriteFile(filepath.Join(n.root, "settings.json"), []byte(settings), 0o600))
	n.check(os.WriteFile(filepath.Join(n.root, "insurance.secret"), []byte("sample-secret"), 0o600))
	n.xyctl("", 0, "", "settings", "apply", "settings.json", "--node", n.address("n1", 1))
	n.eventually("the node's restart", func() error {
		if !webtest.Eval[bool](n, n.tab, `fetch('/setup').then((r) => r.text()).then((s) => s.includes('已完成 17 步'), () => false)`) {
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
	n.step("pharmacist1", "医保对码")
	n.upload(codes)
	// The list gives no pack sizes or workplaces, so medicines and staff need a tick.
	n.need(`(document.querySelectorAll('[name=confirm]').forEach((box) => box.click()), true)`)
	n.send("/run", "")
}

func (n *newcomer) openServices() {
	n.step("scheduler", "发布门诊排班")
	n.send("/do/appointment.open", "doctor=physician date="+daysAhead(3))
	for _, login := range []string{"operator", "supervisor"} {
		n.step(login, "上线所需服务")
		n.send("-several", "ids=payment")
	}
}

func (n *newcomer) seePatient() {
	n.step("supervisor", "登记首位居民")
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
	n.press(`[action="/do/record.write"] .primary`,
		"complaint=高血压复诊 illness=血压平稳 past=无 allergies=无 findings=神清 diagnosis=原发性高血压 code=I10.x09 plan=按时服药")
	n.send("/do/signature.sign", "password.text="+signingPassword)
	visit := strings.TrimPrefix(webtest.Eval[string](n, n.tab, "location.href"), n.origin)

	n.as("pharmacist1")
	n.menu("审核处方")
	n.follow(`[href^="/prescription/sheet/"]`)
	n.send("/do/signature.sign", "password.text="+signingPassword)

	n.as(villageDoctor)
	n.open(visit)
	n.await(saying("患者选择本站取药"))
	n.press(`[name=insure][value=ask]`, "")
	n.await(element("[data-estimate]"))
	n.inspect("estimate")
	n.press(`[name=paid][value=cash]`, "")
	n.await(saying("已收费 20.00 元 · 已发药")) // the visit fee and two packs
	n.menu("退药退费")
	n.need(saying("批号 B0")) // of the imported stock
}
