package report

import (
	"cmp"
	"regexp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/cda"
)

// Documents are the reports as platforms hold them.
var Documents = disclosure.Class("report", diagnosticreport.KindReport, SharedAt)

// SharedAt gives a reviewed or cancelled revision as WS/T 500.6 or 500.7, and a check-up as WS/T 483.16.
func SharedAt(rd protocol.Reader, at *protocol.Head, hospital care.ID) ([]cda.Document, error) {
	var r diagnosticreport.Report
	if err := at.Decode(&r); err != nil || !r.Reviewed() && r.Status != diagnosticreport.Cancelled {
		return nil, err
	}
	if isTranscribed(&r.Content) {
		return nil, nil
	}
	d, err := parts.SharedDocument(rd, r.Person, "", care.ID(r.Source), hospital)
	if err = cmp.Or(err, r.LoadPatient(rd)); err != nil {
		return nil, err
	}
	d.Author = cda.Person{ID: cmp.Or(r.Reviewer, cda.None), Name: cmp.Or(r.ReviewerName, cda.None)}
	d.Reviewer = cda.Person{ID: r.Reviewer, Name: r.ReviewerName}
	d.Number, d.Written, d.Visit = r.Number, r.Issued, cmp.Or(r.Collected, r.Ordered, r.Issued).In(care.Zone)
	entries := []cda.Entry{cda.Text("DE04.30.018.00", "检查（检验）类别", r.Title)}
	if !r.Collected.IsZero() {
		entries = append(entries, cda.Text("DE04.50.137.00", "采样或检查时间", r.Collected.In(care.Zone).Format("20060102T150405")))
	}
	for _, item := range measuredResults(&r) {
		entries = append(entries, item.sharedEntry())
	}
	section, conclusion := "检验报告", cda.Text("DE04.50.130.00", "检验报告结果", r.Conclusion)
	switch d.Type = cda.LabReport; r.Category {
	case diagnosticreport.Imaging:
		d.Type, section, conclusion = cda.ImagingReport, "检查报告", cda.Text("DE04.50.132.00", "检查报告结果-主观提示", r.Conclusion)
	case diagnosticreport.Exam:
		d.Type, section, conclusion = cda.Checkup, "健康评估", cda.Remark("体检结论", r.Conclusion)
	}
	d.AddSection("30954-2", "STUDIES SUMMARY", entries...)
	remark := cda.Remark("报告备注", r.UnmeasuredText()+r.Comment)
	d.AddSection("", section, conclusion, cda.Text("DE08.10.013.00", "报告机构名称", r.Issuer), remark)
	if r.Status == diagnosticreport.Cancelled {
		d.Withdraw(r.Title)
	}
	return []cda.Document{d}, nil
}

var sharedNumber = regexp.MustCompile(`^-?\d{1,5}(\.\d{1,4})?$`)

func (r *result) sharedEntry() cda.Entry {
	group := []cda.Entry{cda.Text("DE04.30.019.00", "项目代码", r.Code), cda.Text("DE04.30.020.00", "项目名称", r.Name)}
	verdict := cda.Value{Table: cda.ResultTable, Code: "3", Text: "不确定"}
	if t := tally([]result{*r}); t.Abnormal > 0 {
		verdict.Code, verdict.Text = "2", "异常"
	} else if t.Normal > 0 {
		verdict.Code, verdict.Text = "1", "正常"
	}
	group = append(group, cda.Entry{Code: "DE04.30.017.00", Name: "结果代码", Value: verdict})
	if !r.Told() {
		return cda.Entry{Group: append(group, cda.Remark("结果状态", "未出结果或已取消"))}
	}
	value := cda.Text("DE04.30.009.00", "结果", r.Value)
	if sharedNumber.MatchString(r.Value) {
		// The data element has four decimals, so the laboratory's own digits stand beside it.
		whole, fraction, _ := strings.Cut(r.Value, ".")
		number := cda.Value{Text: whole + "." + (fraction + "0000")[:4], DataType: "REAL"}
		value = cda.Entry{Code: "DE04.30.015.00", Name: "定量结果", Value: number, Under: []cda.Entry{cda.Remark("报告值", r.Value)}}
	}
	if r.Unit != "" {
		value.Under = append(value.Under, cda.Text("DE04.30.016.00", "计量单位", r.Unit))
	}
	if r.Range != "" {
		value.Under = append(value.Under, cda.Remark("参考范围", r.Range))
	}
	if mark := r.mark(); mark != nil {
		words, _, _ := strings.Cut(mark.Text, "||")
		value.Under = append(value.Under, cda.Remark("结果提示", words))
	}
	return cda.Entry{Group: append(group, value)}
}
