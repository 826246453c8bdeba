package channel

import (
	"cmp"
	"fmt"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/host/sheet"
)

// reportHead is what a list and a whole report share.
type reportHead struct {
	ID        care.ID   `json:"id"`
	Status    string    `json:"status"`
	Title     string    `json:"title"`
	Performer string    `json:"performer"`
	Issued    time.Time `json:"issued"`
	Labels    []string  `json:"labels"`
	Page      string    `json:"page"`
}

func reportStatus(withdrawn, outdated bool) string {
	switch {
	case withdrawn:
		return "withdrawn"
	case outdated:
		return "outdated"
	}
	return "final"
}

func (a *API) label(m screen.Mark) string { return a.chinese(m.Text) }

type reportRow struct {
	reportHead
	Category diagnosticreport.Category `json:"category"`
	Unread   bool                      `json:"unread"`
}

func reports(a *API, v report.Mine) list[reportRow] {
	return list[reportRow]{each(v.Rows, func(r report.Row) reportRow {
		return reportRow{Category: r.CategoryCode, Unread: r.Unread, reportHead: reportHead{
			ID:        r.ID,
			Status:    reportStatus(r.Sight == report.Withdrawn, r.Sight == report.Renewing),
			Title:     r.Title,
			Performer: r.Issuer,
			Issued:    local(r.Issued),
			Labels:    each(r.Marks, a.label),
			Page:      r.Href,
		}}
	})}
}

type reportDetail struct {
	reportHead
	Collected       time.Time        `json:"collected,omitzero"`
	Urgent          bool             `json:"urgent"`
	Disputed        bool             `json:"disputed"`
	AllNormal       bool             `json:"allNormal"`
	Results         []result         `json:"results"`
	NotMeasured     []string         `json:"notMeasured,omitempty"`
	Conclusion      string           `json:"conclusion,omitempty"`
	Comment         string           `json:"comment,omitempty"`
	Interpretations []interpretation `json:"interpretations,omitempty"`
	HasMedia        bool             `json:"hasMedia"`
	Advice          string           `json:"advice"`
}

type result struct {
	Section        string `json:"section,omitempty"`
	Code           string `json:"code"`
	Name           string `json:"name"`
	Status         string `json:"status"`
	Value          string `json:"value,omitempty"`
	Unit           string `json:"unit,omitempty"`
	ReferenceRange string `json:"referenceRange,omitempty"`
	Interpretation string `json:"interpretation"`
	Label          string `json:"label,omitempty"`
}

type interpretation struct {
	Author   string    `json:"author"`
	Time     time.Time `json:"time"`
	Text     string    `json:"text"`
	Outdated bool      `json:"outdated"`
}

func oneReport(a *API, s report.Sheet) reportDetail {
	out := reportDetail{
		reportHead: reportHead{
			ID:        s.ID,
			Status:    reportStatus(s.Withdrawn, s.Outdated),
			Title:     s.Title,
			Performer: s.Issuer,
			Issued:    local(s.Issued),
			Labels:    each(s.Marks, a.label),
			Page:      "/report/" + string(s.ID),
		},
		Collected:   local(s.Collected),
		Urgent:      s.Urgent,
		Disputed:    s.Disputed,
		AllNormal:   s.AllNormal,
		Results:     []result{},
		NotMeasured: s.Unmeasured,
		Conclusion:  s.Conclusion,
		Comment:     s.Comment,
		HasMedia:    s.Gallery != nil || len(s.Attachments) > 0,
		Advice:      advice(&s),
	}
	for _, table := range s.Tables() {
		for _, line := range table.Lines {
			r := a.result(&line)
			if len(s.Sections) > 0 {
				r.Section = table.Title
			}
			out.Results = append(out.Results, r)
		}
	}
	for _, addenda := range s.Addenda {
		for _, signed := range addenda.Signed {
			out.Interpretations = append(out.Interpretations,
				interpretation{Author: signed.Doctor, Time: local(signed.At), Text: signed.Text, Outdated: signed.Outdated})
		}
	}
	return out
}

// advice is the page's most pressing caution, so that a client which shows nothing else still gives it.
func advice(s *report.Sheet) string {
	switch {
	case s.Withdrawn:
		return s.TakenBack().Title + "。" + s.TakenBack().Text
	case s.Urgent:
		return "请马上找村医看这份报告。找不到村医，或者人不舒服，请打 120。"
	case s.Outdated:
		return "这份报告有更新，下面是旧结果，请先问村医"
	case s.Disputed:
		return "医院还发来了这份报告的其他内容，医生正在核实。"
	}
	return s.Explain().Text
}

func (a *API) result(l *report.Line) result {
	out := result{Code: l.Code, Name: l.Name, Status: "final", Interpretation: "unknown"}
	switch {
	case l.Cancelled:
		out.Status = "cancelled"
	case l.Waiting:
		out.Status = "pending"
	default:
		out.Value, out.Unit, out.ReferenceRange = l.Value, l.Unit, l.Range
		out.Interpretation = cmp.Or(string(l.Assessment), out.Interpretation)
		if l.Mark != nil {
			out.Label = a.label(*l.Mark)
		}
	}
	return out
}

func reportPDF(a *API, shown any) (any, error) {
	paper, ok := shown.(report.Paper)
	if !ok {
		return nil, fmt.Errorf("%s shows a %T", report.File, shown)
	}
	return sheet.ReportFile(a.host, &paper, a.config.Check)
}
