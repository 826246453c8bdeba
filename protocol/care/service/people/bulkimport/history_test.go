package bulkimport_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/records/followup"
)

const historyHeads = "姓名|身份证号|联系电话|药物过敏史|慢性病|长期用药"

func anticoagulated() string {
	return "何示福|" + number(1) + "|13800138001|青霉素|高血压、2型糖尿病|苯磺酸氨氯地平片5mg qd；华法林2.5mg qd"
}

// findings lists the codes of the serious findings for a new order, and whether a check could not be made.
func (c *county) findings(person care.ID, medicines ...care.ID) (serious []string, unchecked []string) {
	c.station.Look(func(r protocol.Reader) error {
		p, err := care.PersonOf(r, person)
		c.must(err)
		facts, err := chart.FactsOf(r, services(), person)
		c.must(err)
		course := facts.Course(person, &p)
		for _, id := range medicines {
			course.Lines = append(course.Lines, caretest.Daily(id, "5", 3))
		}
		found, err := medicine.Judge(r, course)
		for _, f := range found {
			if f.Grade >= chart.GradeNeedsReason {
				serious = append(serious, fmt.Sprint(medicines[f.Lines[0]], ":", f.Code))
			}
			if f.Unchecked {
				unchecked = append(unchecked, string(f.Code))
			}
		}
		return err
	})
	return serious, unchecked
}

func (c *county) summaryPage(person care.ID) (prompts []screen.Prompt, text string) {
	raw, err := json.Marshal(caretest.Show[any](c.station, doctor, "record.summary", form{"person": person}))
	c.must(err)
	var page struct{ Prompts []screen.Prompt }
	c.must(json.Unmarshal(raw, &page))
	return page.Prompts, string(raw)
}

// press submits the first button whose action has a name.
func (c *county) press(prompts []screen.Prompt, name protocol.ActionName) {
	c.t.Helper()
	for _, p := range prompts {
		if p.Answers[0].Action != "/do/"+string(name) {
			continue
		}
		values := map[string][]string{}
		for _, f := range p.Answers[0].Fields {
			values[f.Name] = append(values[f.Name], f.Value)
		}
		delete(values, "next")
		action, _ := c.station.Engine.Action(name)
		input, err := action.FromForm(values)
		c.must(err)
		c.station.Run(care.Request{Actor: doctor, Name: name, Input: input})
		return
	}
	c.t.Fatalf("no prompt offers %s: %+v", name, prompts)
}

func (c *county) decide(person care.ID, name string, status summary.Status) {
	c.t.Helper()
	s := summaryAt(c.station, person)
	entries := s.Entries()
	e := entries[slices.IndexFunc(entries, func(e summary.Entry) bool { return e.Name == name })]
	if e.Fact == summary.Medicine {
		c.station.Do(doctor, "taking.decide", form{"person": person, "entry": e.Handle(), "decision": "stop", "why": "早已停用"})
		return
	}
	c.station.Do(doctor, "record.decide", form{"person": person, "entry": e.Handle(), "status": status})
}

func TestImportedHistoryWarnsOfflineBeforeAndAfterItIsConfirmed(t *testing.T) {
	c := newCounty(t)
	c.bring(historyHeads, anticoagulated())
	c.station.Cut()
	man := c.id(1)
	warns := func(when string) {
		t.Helper()
		serious, _ := c.findings(man, "amoxicillin", "ibuprofen")
		if !slices.Contains(serious, "amoxicillin:allergy") || !strings.Contains(fmt.Sprint(serious), "ibuprofen:") {
			t.Errorf("%s: the serious findings are %v", when, serious)
		}
		if serious, _ := c.findings(man, "amlodipine"); len(serious) > 0 {
			t.Errorf("%s: renewing his own medicine draws %v", when, serious)
		}
	}
	warns("before consent")
	c.consent(man)
	c.note(man)
	warns("after a note with 不详")

	prompts, page := c.summaryPage(man)
	for _, want := range []string{"原系统导入，待核实", "华法林2.5mg qd", "建议纳入慢病随访"} {
		if !strings.Contains(page, want) {
			t.Errorf("the summary lacks %q: %s", want, page)
		}
	}
	c.press(prompts, "roll.confirm-history")
	s := summaryAt(c.station, man)
	for _, e := range slices.Concat(s.Allergies, s.Conditions, s.Medicines) {
		if e.Reported() || e.Order.Dose != "" || e.Disputed || e.InDoubt() {
			t.Errorf("after the confirmation %s is %+v", e.Name, e.Statement)
		}
	}
	warns("confirmed")

	proposed := func() int {
		return len(caretest.Show[followup.ProposedPage](c.station, doctor, "followup.proposed", form{}).Table.Rows)
	}
	equal(t, "proposed registers", proposed(), 2)
	prompts, _ = c.summaryPage(man)
	c.press(prompts, "followup.enrol")
	equal(t, "proposed registers after an enrolment", proposed(), 1)
}

func TestCellsMeanWhatTheySay(t *testing.T) {
	cases := []struct{ heads, cells, want string }{
		{"过敏史|慢性病|长期用药", "无|否|没有", ""},
		{"过敏史|慢性病|长期用药", "不详|未知|空", ""},
		{"过敏史|慢性病|长期用药", "|-|/", ""},
		{"过敏史|慢性病", "否认药物过敏史|否认高血压、糖尿病", ""},
		{"过敏史|慢性病|长期用药", "有|是|√", "A:过敏（未写明过敏原）? C:慢性病（未写明病名）? M:长期用药（未写明药名）?"},
		{"过敏史", "2", "A:2?"},
		{"过敏史", "一种红色的药片", "A:一种红色的药片?"},
		{"药物过敏史|食物过敏史", "青霉素、磺胺|海鲜", "A:海鲜 A:磺胺 A:青霉素"},
		{"过敏史|过敏反应", "头孢|休克", "A:头孢!"},
		{"备注", "青霉素过敏", "A:青霉素过敏"},
		{"慢性病", "高血压 2型糖尿病/冠心病", "C:2型糖尿病 C:冠心病 C:高血压"},
		{"慢性病", "1.高血压10年 2.哮喘", "C:哮喘 C:高血压"},
		{"慢性病", "高血压、怪病", "C:高血压、怪病?"},
		{"长期用药", "华法林，已停", "M:华法林? M:未识别的原文「华法林，已停」?"},
		{"慢性病1|慢性病2", "哮喘|I10", "C:I10 C:哮喘"},
		{"高血压|是否患糖尿病|脑卒中", "是|否|0", "C:高血压"},
		{"慢性病", "房颤（服华法林）", "C:房颤（服华法林）? M:华法林?"},
		{"长期用药", "华法林，2.5mg，每日一次、二甲双胍0.5g bid", "M:二甲双胍 M:华法林"},
		{"长期用药", "华法林 阿司匹林", "M:华法林 M:阿司匹林"},
		{"长期用药", "祖传降压丸 每天2次", "M:祖传降压丸?"},
		{"长期用药", "华法林和阿司匹林", "M:华法林 M:阿司匹林"},
		{"长期用药", "现服利伐沙班", "M:利伐沙班"},
		{"长期用药", "降压药（名不详）", "M:降压药（名不详）?"},
		{"长期用药", "华法林和祖传丸", "M:华法林? M:未识别的原文「华法林和祖传丸」?"},
	}
	c := newCounty(t)
	for n, x := range cases {
		c.bring("姓名|身份证号|"+x.heads, fmt.Sprintf("示例%d|%s|%s", n, number(n), x.cells))
		s := summaryAt(c.station, c.id(n))
		equal(t, x.cells, history(s), x.want)
		equal(t, x.cells+": answers about allergies", len(s.AllergyAnswers), 0)
	}
	_, unchecked := c.findings(c.id(4), "amoxicillin")
	if !slices.Contains(unchecked, "allergy-unchecked") || !slices.Contains(unchecked, "taking-unchecked") {
		t.Errorf("unnamed allergy and medicine: the order only says %v", unchecked)
	}
	_, unchecked = c.findings(c.id(5), "amoxicillin")
	equal(t, "a code number is unchecked", slices.Contains(unchecked, "allergy-unchecked"), true)
}

func TestHistoriesSheetFindsItsResidents(t *testing.T) {
	c := newCounty(t)
	c.bring("姓名|身份证号|健康档案编号", "何示福|"+number(1)+"|990101-101-201-00001")
	i := c.bringAt(c.County(), operator, "histories",
		"姓名|身份证号|健康档案编号|出生日期|类别|内容|说明|ICD编码",
		"何示福|"+number(1)+"|||过敏|青霉素|休克|",
		"何示福||99,010,110,120,100,001||疾病|原发性高血压||I10",
		"何示福|||1950-03-07|用药|华法林|2.5mg qd|",
		"何示福||||用药|地高辛||",
		"无此人|"+number(2)+"|||用药|地高辛||")
	equal(t, "results", i.results(), "updated updated updated identity-missing no-such-person")
	equal(t, "history", history(summaryAt(c.station, c.id(1))), "A:青霉素! C:原发性高血压 M:华法林")
}

func TestLaterImportLeavesADoctorsDecisions(t *testing.T) {
	c := newCounty(t)
	c.bring(historyHeads, anticoagulated())
	man := c.id(1)
	c.consent(man)
	c.decide(man, "青霉素", summary.Refuted)
	c.decide(man, "华法林", summary.Stopped)
	c.decide(man, "2型糖尿病", summary.InError)
	c.station.Do(doctor, "record.state-allergy", form{"person": man, "allergen": "磺胺", "refuted": true})
	c.Settle()
	c.bring(historyHeads, "何示福|"+number(1)+"||青霉素过敏；磺胺|2型糖尿病、哮喘|华法林钠片 3mg")
	equal(t, "history", history(summaryAt(c.station, man)), "C:哮喘 C:高血压 M:苯磺酸氨氯地平片")
	c.bring(historyHeads, "何示福|"+number(1)+"||青霉素（休克）||")
	equal(t, "a severe reaction is news", strings.HasPrefix(history(summaryAt(c.station, man)), "A:青霉素!"), true)
}

func TestProtectedHistoryNeedsAnOpening(t *testing.T) {
	c := newCounty(t)
	c.bring("姓名|身份证号|慢性病|长期用药|严重精神障碍", "何示福|"+number(1)+"|高血压、精神分裂症、HIV感染、F20.0|氯氮平25mg；替诺福韦、依非韦伦|是")
	man := c.id(1)
	c.consent(man)
	_, page := c.summaryPage(man)
	for _, secret := range []string{"精神", "HIV", "F20", "氯氮平", "替诺福韦", "依非韦伦"} {
		equal(t, "the page shows "+secret, strings.Contains(page, secret), false)
	}
	equal(t, "the page shows 高血压", strings.Contains(page, "高血压"), true)
	equal(t, "the checks know 氯氮平", strings.Contains(history(summaryAt(c.station, man)), "氯氮平"), true)
}

func TestTypicalMedicinesAreProtectedOnlyBesideAProtectedDisease(t *testing.T) {
	c := newCounty(t)
	for n, x := range []struct {
		disease string
		shown   bool
	}{{"艾滋病", false}, {"慢性乙型肝炎", true}} {
		who := fmt.Sprintf("示例%d|%s|", n, number(n))
		c.bring("姓名|身份证号|长期用药", who+"替诺福韦+拉米夫定+华法林")
		c.bring("姓名|身份证号|慢性病", who+x.disease)
		c.consent(c.id(n))
		_, page := c.summaryPage(c.id(n))
		equal(t, "替诺福韦 is shown beside "+x.disease, strings.Contains(page, "替诺福韦"), x.shown)
		equal(t, "拉米夫定 is shown beside "+x.disease, strings.Contains(page, "拉米夫定"), x.shown)
		equal(t, "华法林 is shown beside "+x.disease, strings.Contains(page, "华法林"), true)
		equal(t, "the checks know 替诺福韦", strings.Contains(history(summaryAt(c.station, c.id(n))), "替诺福韦"), true)
	}
}

func TestDoubtfulAllergenIsMarkedAsPartlyRecognised(t *testing.T) {
	c := newCounty(t)
	c.bring("姓名|身份证号|过敏史", "何示福|"+number(1)+"|头孢？")
	c.consent(c.id(1))
	_, page := c.summaryPage(c.id(1))
	equal(t, "partly recognised", strings.Contains(page, "部分识别"), true)
}

func TestNothingImportedLeavesBeforeConsent(t *testing.T) {
	c := newCounty(t)
	c.County().OpenSMSRoute()
	c.bring(historyHeads, strings.Replace(anticoagulated(), "qd；", "qd；布洛芬；", 1))
	c.bring(historyHeads, "何示福|"+number(1)+"|13800138002|||")
	man := c.id(1)
	leaving := func() (what []string) {
		c.County().Look(func(r protocol.Reader) error {
			for _, to := range []disclosure.Recipient{{ID: "platform", Basis: care.ByDuty}, {Basis: care.ByDuty}} {
				decision, err := disclosure.Decide(r, to, disclosure.Record{Ref: care.ResidentKind.Ref(man), Subject: man})
				c.must(err)
				if decision.Action == disclosure.Send {
					what = append(what, "registration")
				}
			}
			told, err := care.ToldOf(r, services(), man)
			c.must(err)
			watched, err := caretest.Watched(r, services(), c.Now().AddDate(0, 0, -1), c.Now().AddDate(0, 0, 1))
			c.must(err)
			for _, word := range []string{"青霉素", "华法林", "高血压"} {
				if strings.Contains(fmt.Sprint(told, watched), word) {
					what = append(what, word)
				}
			}
			revisions, err := r.AllAbout(man)
			if slices.ContainsFunc(revisions, func(h protocol.Head) bool { return h.Ref.Kind == care.KindNotice }) {
				what = append(what, "notice")
			}
			return err
		})
		return what
	}
	equal(t, "leaving before consent", fmt.Sprint(leaving()), "[]")
	equal(t, "tasks before consent", fmt.Sprint(c.openTasks()), "[]")
	equal(t, "residents awaiting consent for follow-up",
		caretest.Show[followup.ProposedPage](c.station, doctor, "followup.proposed", form{}).Withheld, 1)
	c.consent(man)
	equal(t, "leaving after consent", fmt.Sprint(leaving()), "[registration registration 青霉素 华法林 高血压]")
	equal(t, "tasks for warfarin with ibuprofen", len(c.openTasks()), 1)
}

func TestTheDoctorIsToldWhichImportIsNewer(t *testing.T) {
	c := newCounty(t)
	const heads = "姓名|身份证号|过敏史|长期用药"
	c.bring(heads, "何示福|"+number(1)+"|青霉素|华法林、二甲双胍")
	c.bring(heads, "何示福|"+number(1)+"|磺胺|氯吡格雷、二甲双胍")
	c.consent(c.id(1))
	equal(t, "history", history(summaryAt(c.station, c.id(1))), "A:磺胺 A:青霉素 M:二甲双胍 M:华法林 M:氯吡格雷")
	prompts, page := c.summaryPage(c.id(1))
	equal(t, "marked rows", strings.Count(page, `"较新的导入里没有"`), 2)
	at := slices.IndexFunc(prompts, func(p screen.Prompt) bool { return strings.Contains(p.Source, "较早的导入") })
	if at < 0 {
		t.Fatalf("no prompt tells of it: %v", prompts)
	}
	equal(t, "older", fmt.Sprint(prompts[at].Args[3]), "青霉素、华法林")
}

func TestTheDoctorIsToldOfAMedicineThatANewerImportOmits(t *testing.T) {
	c := newCounty(t)
	c.bring("姓名|身份证号|过敏史|长期用药", "何示福|"+number(1)+"|青霉素|华法林")
	row := c.rows("residents", "姓名|身份证号", "何示福|"+number(1))[0]
	row.Omitted = []summary.Fact{summary.Medicine}
	id := c.County().Do(operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Content: "later", Rows: 1}).About.ID
	c.County().Do(operator, bulkimport.ActImportRow, bulkimport.RowInput{Import: id, Home: "v01", Row: row})
	c.Settle()
	c.consent(c.id(1))
	equal(t, "history", history(summaryAt(c.station, c.id(1))), "A:青霉素 M:华法林")
	prompts, page := c.summaryPage(c.id(1))
	equal(t, "marked rows", strings.Count(page, `"较新的导入里没有"`), 1)
	told := func(p screen.Prompt) bool {
		return strings.Contains(p.Source, "较早的导入") && p.Args[3] == "华法林"
	}
	equal(t, "a prompt names it", slices.ContainsFunc(prompts, told), true)
}
