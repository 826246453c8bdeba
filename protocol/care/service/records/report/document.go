package report

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// Paper is a report as texts, and Column one column of its table.
type (
	Paper  = parts.Sheet
	Column = parts.SheetColumn
)

// AttachedPDF is the value of the item that stands for an attachment.
const AttachedPDF = "见报告原件（PDF）"

// The results of a susceptibility test. An item's value begins with one, before any concentration.
const (
	Susceptible  = "敏感"
	Intermediate = "中介"
	Resistant    = "耐药"
)

// Notes that an update adds to the hospital's own text, which is not translated.
const (
	keptWords    = "（系统注）医院更新时没有重发以下项目，沿用此前结果："
	earlierWords = "（系统注）此前的结论："
)

// document adds a column of last year's values if past has any.
func document(person *care.Person, r *diagnosticreport.Report, copy *Print, past []pastItem) Paper {
	p := Paper{
		Title: titleOf(r), Organisation: r.Issuer, Number: r.Number,
		Facts: factsOf(person, r), Footer: footerOf(copy), Code: care.ShowPaperCode(r.Code), QR: verifyPath(r.Code),
		QRLines:  []string{"扫码或在村卫生站输入验证码，核对真伪", "验证码 " + care.ShowPaperCode(r.Code), "摘要 " + onPaper(eights(r.Digest))},
		FileName: "report-" + care.ShowPaperCode(r.Code) + ".pdf", Created: copy.Asked,
	}
	patient := cmp.Or(r.Patient, diagnosticreport.Patient{Birth: person.Birth, Sex: person.Sex})
	all := results(&r.Content, r.Panels, patient)
	all = slices.DeleteFunc(all, func(x result) bool { return r.LeftBlank(x.Item) })
	if len(all) > 0 {
		p.Columns = []Column{{Label: "项目", Width: 3}, {Label: "结果", Width: 2, Right: true}, {Label: "提示", Width: 1.2, Flag: true}, {Label: "单位", Width: 1.5}, {Label: "参考范围", Width: 2}}
	}
	lastYear := map[int]string{} // by row
	for _, s := range split(&r.Content, r.Panels) {
		earlier := s.lastYear(past)
		for i, result := range s.results(patient, len(r.Panels) > 1) {
			if r.LeftBlank(result.Item) {
				continue
			}
			if i == 0 && r.Category == diagnosticreport.Exam && len(r.Panels) > 1 {
				p.Rows = append(p.Rows, []string{"【" + s.Title + "】", "", "", "", ""})
			}
			if value := printedValue(&result, earlier); value != "" {
				lastYear[len(p.Rows)] = value
			}
			p.Rows = append(p.Rows, rowOf(&result))
		}
	}
	if len(lastYear) > 0 {
		p.Columns = append(p.Columns, Column{Label: "去年", Width: 2})
		for i := range p.Rows {
			p.Rows[i] = append(p.Rows[i], lastYear[i])
		}
	}
	sections := [][2]string{
		{"结论", r.Conclusion}, {"备注", r.Comment}, {"未填结果", r.UnmeasuredText()}, {"未评估的内容", caveats(r, all)},
	}
	for _, s := range sections {
		if s[1] != "" {
			p.Sections = append(p.Sections, s)
		}
	}
	p.Sections = append(p.Sections, [2]string{"说明", "本报告仅对本次检查负责。结果请由医生解释，不要自行用药。"})
	if copy.Again {
		p.Watermark = "补打"
	}
	return p
}

func titleOf(r *diagnosticreport.Report) string {
	if r.Status.Changed() {
		return r.Title + "（已更正）"
	}
	return r.Title
}

func factsOf(person *care.Person, r *diagnosticreport.Report) [][2]string {
	facts := [][2]string{{"姓名", person.Name}, {"性别", care.SexWord(person.Sex)}}
	if age := person.Age(r.Issued); age >= 0 {
		facts = append(facts, [2]string{"年龄", strconv.Itoa(age) + "岁"})
	}
	if person.Document.Number != "" {
		facts = append(facts, [2]string{"证件号", person.Document.Masked()})
	}
	facts = append(facts, [2]string{"报告编号", r.Number})
	for _, f := range []struct {
		label string
		at    time.Time
	}{{"开单时间", r.Ordered}, {"采样时间", r.Collected}, {"报告时间", r.Issued}} {
		if !f.at.IsZero() {
			facts = append(facts, [2]string{f.label, f.at.In(care.Zone).Format("2006-01-02 15:04")})
		}
	}
	if r.Entered() {
		return append(facts, [2]string{"报告人", r.ReviewerName})
	}
	return append(facts, [2]string{"审核", strings.TrimSpace(r.ReviewerName + " " + r.Reviewer)})
}

func rowOf(r *result) []string {
	switch {
	case r.Status == diagnosticreport.Cancelled:
		return []string{r.Name, "已取消", "", "", ""}
	case !r.Told():
		return []string{r.Name, "尚未出结果", "", "", ""}
	}
	return []string{r.Name, r.Value, cmp.Or(r.susceptibility, flagWords[diagnosticreport.Flag(r.assessment)]), paperUnit(r.Unit), r.Range}
}

// caveats says what a reader of the paper must not take for normal.
func caveats(r *diagnosticreport.Report, all []result) (text string) {
	if n := tally(all).NotAssessed; n > 0 {
		text += fmt.Sprintf("有 %d 项系统未评估，不代表正常，请医生查看。", n)
	}
	if r.Conclusion != "" {
		text += "文字结论系统未评估，请医生查看。"
	}
	if len(diagnosticreport.Attachments(r.Panels)) > 0 {
		text += "本页不含医院的报告原件（PDF），可用手机查看，或请村医打印。"
	}
	return text
}

// flagWords says a flag in words; what is as it should be stays empty.
var flagWords = map[diagnosticreport.Flag]string{
	"": "未评估", diagnosticreport.Low: "偏低 ↓", diagnosticreport.High: "偏高 ↑", diagnosticreport.VeryLow: "危急 ↓↓", diagnosticreport.VeryHigh: "危急 ↑↑", diagnosticreport.Abnormal: "异常", diagnosticreport.VeryUnlike: "危急",
}

func footerOf(copy *Print) string {
	kind := "打印"
	if copy.Medium == AsFile {
		kind = "电子"
	}
	return fmt.Sprintf("%s 第 %d 份 · 站点 %s · %s", kind, copy.Copy, copy.Site, copy.Asked.In(care.Zone).Format("2006-01-02 15:04"))
}

// interpretations are the sections for a copy's signed interpretations. Specially protected ones are left out: the
// printer reads as the system, whoever collects the paper.
func interpretations(l *care.Look, p *Print) (out [][2]string, err error) {
	all, err := addenda(l.WithoutProtected(), p.Report, p.Version)
	for _, source := range all {
		for _, a := range source.Signed {
			title := "医生的解读"
			if a.Outdated {
				title += "（针对这份报告的另一个版本，请再问医生）"
			}
			out = append(out, [2]string{title, a.Text + "\n" + a.Doctor + " 已电子签名 " + screen.Stamp(a.At)})
		}
	}
	return out, err
}
