package visit_test

import (
	"bytes"
	"html"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/codec/table/tabletest"
	"xiangyi/protocol/host/web/webtest"
)

var pharmacist = caretest.Staff("y01", care.Pharmacist)

// workbook is an export: the rules, the labels and the instructions.
type workbook []table.Sheet

func (c *clinic) exportRules() workbook {
	c.t.Helper()
	sheets, err := table.Read([]byte(c.get(care.Portal, pharmacist, "/medicine/rules/file")))
	c.must(err)
	return sheets
}

// set changes a cell of the row whose first cell is id.
func (w workbook) set(sheet int, id string, column int, text string) {
	rows := w[sheet].Rows
	rows[slices.IndexFunc(rows, func(r table.Row) bool { return r.Cell(0) == id })].Cells[column] = text
}

func (w workbook) addRule(cells ...string) { w[0].Rows = append(w[0].Rows, table.Row{Cells: cells}) }

func (c *clinic) uploadRules(who protocol.Actor, file []byte) (status int, page string) {
	c.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	part, err := form.CreateFormFile("list", "rules.xlsx")
	c.must(err)
	_, err = part.Write(file)
	c.must(err)
	c.must(form.Close())
	r, w := httptest.NewRequest(http.MethodPost, medicine.RulesUploadPath, &body), httptest.NewRecorder()
	r.Header.Set("Content-Type", form.FormDataContentType())
	c.serve(care.Portal, who)(w, r)
	_, page, _ = strings.Cut(html.UnescapeString(w.Body.String()), "<main")
	return w.Code, strings.Join(strings.Fields(page), " ")
}

func (c *clinic) rulesDraft() medicine.RulesDraftPage {
	return caretest.Show[medicine.RulesDraftPage](c.County(), pharmacist, "medicine.rules-draft", nil)
}

func (c *clinic) propose(file []byte) medicine.RulesDraftPage {
	c.t.Helper()
	if status, page := c.uploadRules(pharmacist, file); status != http.StatusSeeOther {
		c.t.Fatalf("status %d: %.3000s", status, page)
	}
	return c.rulesDraft()
}

func (c *clinic) approve() {
	c.t.Helper()
	c.County().Do(pharmacist, "medicine.approve-rules", medicine.Decision{Edit: c.rulesDraft().Edit, Note: "药事会讨论通过"})
}

func (c *clinic) discardRules() {
	c.t.Helper()
	c.County().Do(pharmacist, "medicine.discard-rules", medicine.Decision{Edit: c.rulesDraft().Edit})
}

func rulesClinic(t *testing.T) *clinic {
	c := pharmacyClinic(t)
	c.County().Seed(care.StaffKind.Ref(pharmacist.ID), "", &care.StaffMember{Name: "余样例", Roles: []care.Role{care.Pharmacist}})
	return c
}

func TestCountyChangesItsRules(t *testing.T) {
	c := rulesClinic(t)
	asthma := "diagnosis=支气管哮喘" + line(1, "盐酸普萘洛尔片", 10, 7)
	elderly := line(1, "苯磺酸氨氯地平片", 5, 7)
	pair := line(1, "阿托伐他汀钙片", 20, 7) + line(2, "盐酸二甲双胍片", 500, 7)
	id := c.sheet(asthma).Rows[0].Said[0].Rule

	book := c.exportRules()
	if draft := c.propose(tabletest.Workbook(book...)); draft.Edit == 0 || len(draft.Changes) > 0 {
		t.Fatalf("an unchanged export proposes %+v", draft)
	}
	c.discardRules()
	book.set(0, id, 1, "停用")
	book.set(1, "amlodipine", 2, "孕妇及哺乳期妇女禁用、６５岁及以上")
	book.addRule("", "严重", "本县规定 100% 复核", "阿托伐他汀＋二甲双胍", "", "县药事会纪要")
	if draft := c.propose(tabletest.Workbook(book...)); len(draft.Changes) != 3 || !draft.Changes[0].Weaker {
		t.Fatalf("changes: %+v", draft.Changes)
	}
	c.Settle()
	if got := serious(c.sheet(elderly)); got != "" {
		t.Errorf("a draft applies: %s", got)
	}
	c.County().Refused("edited", pharmacist, "medicine.approve-rules", medicine.Decision{Edit: 1, Note: "看的是旧稿"})
	c.approve()
	c.Settle()
	c.station.Cut()
	shows(t, serious(c.sheet(elderly)), "说明书禁用：65岁及以上")
	shows(t, serious(c.sheet(asthma)), "!"+id+" ")
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(c.sheet(pair).ID)),
		"本县规定 100% 复核", "县药事会纪要", "用药规则第 1 版，由药师 余样例 于", "!未经临床")
	shows(t, c.get(care.Desk, doctor, "/medicine/one/amlodipine"), "说明书禁用", "孕妇；")
	c.station.Restore()

	_, page := c.uploadRules(pharmacist, tabletest.Workbook(book...))
	shows(t, page, "请重新导出")
	if draft := c.propose(tabletest.Workbook(c.exportRules()...)); len(draft.Changes) > 0 {
		t.Errorf("a second export proposes %+v", draft.Changes)
	}
	c.discardRules()
	if draft := c.propose([]byte("药品编号,禁用,慎用\namlodipine,,\n")); len(draft.Changes) != 1 {
		t.Errorf("a list of one label changes %+v", draft.Changes)
	}
	c.approve()
	c.Settle()
	shows(t, serious(c.sheet(elderly)), "!说明书禁用")
	shows(t, serious(c.sheet(pair)), "本县规定")

	edition := c.exportRules()[0].Rows[1].Cell(9)
	c.County().Do(pharmacist, medicine.ActProposeRules, medicine.Proposal{Edition: edition, Restore: 1})
	other := caretest.Staff("d01", care.CountyDoctor)
	c.County().Refused("in-review", other, medicine.ActProposeRules, medicine.Proposal{Edition: edition})
	c.County().Do(other, "medicine.discard-rules", medicine.Decision{Edit: c.rulesDraft().Edit})
	c.County().Do(other, medicine.ActProposeRules, medicine.Proposal{Edition: edition, Restore: 1})
	c.approve()
	c.Settle()
	shows(t, serious(c.sheet(elderly)), "说明书禁用")
}

func TestImportKeepsTheImportersOwnDraft(t *testing.T) {
	c := rulesClinic(t)
	first := c.propose([]byte("药品编号,禁用,慎用\namlodipine,孕妇,\n"))
	second := []byte("药品编号,禁用,慎用\nibuprofen,,6岁以下\n")
	_, page := c.uploadRules(pharmacist, second)
	shows(t, page, "您先前提交的规则还在等批准", medicine.RulesDraftPath)
	c.County().Refused("own-draft-waiting", pharmacist, medicine.ActProposeRules, medicine.Proposal{})
	if now := c.rulesDraft(); now.Edit != first.Edit || len(now.Changes) != 1 || now.Changes[0].Name != first.Changes[0].Name {
		t.Fatalf("the draft became %+v", now)
	}
	c.approve()
	if next := c.propose(second); len(next.Changes) != 1 || next.Changes[0].Name == first.Changes[0].Name {
		t.Errorf("after the approval the import proposes %+v", next.Changes)
	}
}

func faultyWorkbook(c *clinic) []byte {
	book := c.exportRules()
	book[0].Rows = book[0].Rows[:4]
	book[0].Rows[1].Cells[1] = "很严重"
	book[0].Rows[2].Cells[6] = "华法林"
	book[0].Rows[3].Cells[4] = "#REF!"
	book.addRule("own", "提示", "注意", "华发林", "", "指南")
	book.addRule("own", "提示", "注意", "product:nothing", "", "")
	book.set(1, "amlodipine", 2, "孕妇；脾胃虚寒")
	book.set(1, "amoxicillin", 1, "别的药")
	return tabletest.Workbook(append(book, table.Sheet{Name: "补充", Rows: []table.Row{{Cells: []string{"药品编号", "禁用"}}, {Cells: []string{"a", "b"}}}})...)
}

func TestWrongWorkbookIsRefusedByCell(t *testing.T) {
	c := rulesClinic(t)
	status, page := c.uploadRules(pharmacist, faultyWorkbook(c))
	shows(t, page, "表里有 10 处问题", "B2 级别 “很严重”", "G3 涉及的药", "E4 触发条件", "D5 药品 “华发林”", "A6 规则编号",
		"D6 药品", "F6 来源", "C2 禁用", "<strong>脾胃虚寒", "B3 药名", "没有找到这些列：慎用")
	if status != http.StatusUnprocessableEntity || c.rulesDraft().Edit != 0 {
		t.Errorf("status %d, draft %+v", status, c.rulesDraft())
	}
	c.uploadRules(caretest.Staff("q01", care.Supervisor), tabletest.Workbook(c.exportRules()...))
	if c.rulesDraft().Edit != 0 {
		t.Error("a supervisor proposed rules")
	}
}

// A station that is a release behind may not know a word of the county's rules.
func TestUnusableRuleIsReportedAndTheBuiltinOneStays(t *testing.T) {
	c := rulesClinic(t)
	asthma := "diagnosis=支气管哮喘" + line(1, "盐酸普萘洛尔片", 10, 7)
	id := c.sheet(asthma).Rows[0].Said[0].Rule
	set := medicine.RuleSet{Version: 1, Builtin: "newer", Approver: "余样例", Role: care.Pharmacist}
	set.Rules = []medicine.Rule{{ID: id, Drugs: "@newer", Grade: "tell", Message: "新"}}
	c.station.Seed(protocol.Ref{Kind: "rule-set", ID: "prescribing"}, "", &set)
	p := c.sheet(asthma)
	shows(t, serious(p), id)
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(p.ID)), "有 1 条在本机", "不同之处未经临床审定")
}

func (u *user) attach(file []byte) {
	u.Helper()
	path := filepath.Join(u.TempDir(), "rules.xlsx")
	if err := os.WriteFile(path, file, 0o600); err != nil {
		u.Fatal(err)
	}
	if err := chromedp.Do(u.tab, chromedp.SetUploadFiles(chromedp.CSS("#f-list"), []string{path})); err != nil {
		u.Fatal(err)
	}
	u.follow(`[enctype] .primary`)
}

// inspectBoth checks the page in Chinese and English.
func (u *user) inspectBoth(name string) {
	u.Helper()
	u.inspect(name)
	u.follow(`[name=lang]`)
	u.inspect(name + "-en")
	u.follow(`[name=lang]`)
}

func TestCountyRulesInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 1100)}
	c := rulesClinic(t)
	u.sitAt(c, care.Portal, pharmacist)
	u.open("/medicine/rules")
	shows(t, u.text("main"), "未经临床医师或药师审定")
	u.follow(`[action="/do/medicine.propose-rules"] button`)
	u.follow(`[action="/do/medicine.discard-rules"] button`)
	u.follow(`[href="/medicine/rules/upload"]`)
	u.inspectBoth("rules-upload")
	u.attach(faultyWorkbook(c))
	shows(t, u.text("main"), "B2 级别")
	u.inspect("rules-faults")
	book := c.exportRules()
	book.set(0, book[0].Rows[1].Cell(0), 1, "停用")
	book.set(1, "ibuprofen", 3, "6岁以下")
	u.attach(tabletest.Workbook(book...))
	u.inspectBoth("rules-draft")
	u.click("#f-note")
	u.keys("checked")
	u.follow(`[action="/do/medicine.approve-rules"] .primary`)
	shows(t, u.text("main"), "第 1 版，由药师 余样例")
	u.inspectBoth("rules")

	c.laboratory("1", diagnosticreport.Final, diagnosticreport.Item{Code: "CR", Name: "肌酐", Value: "380", Unit: "umol/L", Range: "41-81"})
	c.station.Cut()
	u.sitAt(c, care.Desk, doctor)
	u.open("/taking/person/p1")
	u.click("details:has([action='/do/taking.note']) summary")
	u.click("#f-name")
	u.keys("华法林\t2.5")
	u.follow(`[action="/do/taking.note"] .primary`)
	shows(t, u.text("main"), "目录外，按成分核对")
	u.inspectBoth("outside")
	adult := c.sheet("diagnosis=支气管哮喘" + line(1, "盐酸普萘洛尔片", 10, 7) + line(2, "盐酸二甲双胍片", 500, 7) +
		line(3, "布洛芬混悬液", 200, 3) + line(4, "马来酸依那普利片", 10, 7))
	u.open("/prescription/sheet/" + string(adult.ID))
	shows(t, u.text("main"), "第 1 版，由药师 余样例")
	u.inspectBoth("alerts")
	child, err := c.write(asNeeded + line(1, "布洛芬混悬液", 120, 3))
	c.must(err)
	u.open("/visit/note/" + string(child))
	shows(t, u.text("main"), "说明书慎用：6岁以下", "7.5 mg/kg", "!用药规则第")
	u.inspectBoth("as-needed")
}
