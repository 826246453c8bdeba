package consult

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

type interpretPage struct {
	RequestForm
	Reports screen.Choices
	Chosen  bool // the resident came from a report, so the form opens at its last step
	Text    screen.Field
}

func interpretView(chart Chart) care.View {
	v := careView("consult.interpret-form", care.Everywhere, resident)
	return care.Show(v, func(l *care.Look, in requestInput) (p interpretPage, err error) {
		if p.RequestForm, err = requestForm(l, consultation.Interpretation, in); err != nil {
			return p, err
		}
		reports, err := chart.recent(l, reportKind, p.Person, maxAttached)
		if err != nil {
			return p, err
		}
		chosen, err := chart.excerpt(l, diagnosticreport.ReportKind.Ref(in.Report))
		if p.Chosen = chosen != nil; p.Chosen {
			reports = slices.DeleteFunc(reports, func(x *parts.Excerpt) bool { return x.Ref == chosen.Ref })
			reports, err = slices.Insert(reports, 0, chosen), l.Own(chosen.Person)
		}
		p.Text = screen.Field{Name: "text", Label: labelComplaint, Type: "textarea", Optional: true}
		p.Reports = screen.Choices{Name: "reports", Legend: "请选择要解读的报告", Many: true}
		for _, x := range reports {
			p.Reports.Options = append(p.Reports.Options, screen.Option{
				Value: string(x.Ref.ID), Label: x.Title, Note: x.At.In(care.Zone).Format("2006-01-02"), Checked: x == chosen,
			})
		}
		return p, err
	})
}

type explainPage struct {
	caseForm
	Reports  []*parts.Excerpt
	Versions string
	Text     screen.Field
}

func explainView(chart Chart) care.View {
	v := careView("consult.explain-form", care.InCounty, countyDoctor)
	return care.Show(v, func(l *care.Look, in ByCase) (p explainPage, err error) {
		if _, err = viewCase(l, in.Case); err != nil {
			return p, err
		}
		if p.Case, p.Reports, err = chart.toExplain(l, l.Actor, in.Case); err != nil {
			return p, err
		}
		draft, err := care.ReadOrNone(l, InterpretationKind, in.Case)
		p.Versions = versionKey(p.Reports)
		p.Text = screen.Field{
			Name: "text", Label: "解读意见", Hint: "签名后居民才能看到，并存入报告", Type: "textarea", Value: draft.Text,
		}
		return p, err
	})
}

const explanationTitle = "医生的解读"

func explanationPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	p := &Panel{Title: explanationTitle}
	e, _, err := care.Read(l, InterpretationKind, c.ID)
	switch {
	case c.Signed.IsZero() && (c.State != consultation.Active || l.Actor.ID != c.Doctor):
		return nil, nil
	case isRefusal(err):
		p.Hint = "内容受特别保护"
	case err != nil && !errors.Is(err, protocol.ErrNotFound):
		return nil, err
	case c.Signed.IsZero():
		p.Hint = "签名后居民才能看到，并存入报告"
		p.Links = []Link{{"写解读意见", "file-text", "/consult/explain/" + string(c.ID)}}
	case err != nil:
		p.Warning = "这条记录录入有误，已经作废"
	default:
		p.Lines, p.Hint = []care.Line{{Label: "解读意见", Value: e.Text}}, "已电子签名"
		if outdated, err := e.outdated(l); err != nil {
			return nil, err
		} else if outdated {
			p.Warning = "解读以后报告有更正，请再问医生"
		}
	}
	if !errors.Is(err, protocol.ErrNotFound) {
		p.offerSignature(l, InterpretationKind.Ref(c.ID))
	}
	return p, nil
}

func reportAddenda(l *care.Look, report care.ID, version int64) (out parts.Addenda, err error) {
	q := InterpretationsByReport.For(report).NewestFirst()
	found, err := care.All(l, InterpretationKind, q)
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) { // reports stay readable while an upgrade builds the index
		return out, err
	}
	for _, e := range found {
		c, readErr := care.ReadOrNone(l, consultation.CaseKind, e.Ref.ID)
		doctor, err := staffName(l, e.Value.By)
		if err := errors.Join(readErr, err); err != nil {
			return out, err
		}
		if care.NeedOpening(l, l.Actor, e.Head()) != nil {
			e.Value.Text = ""
		}
		current := slices.ContainsFunc(e.Value.Reports, func(r ReportVersion) bool { return r.ID == report && r.Version == version })
		if !c.Signed.IsZero() {
			out.Signed = append(out.Signed, parts.Addendum{Doctor: doctor, Text: e.Value.Text, At: c.Signed, Outdated: !current})
		}
	}
	if out.Interpreted() {
		return out, nil
	}
	open, err := care.ItemOpen(l, string(consultation.Interpretation))
	if open && l.Actor.Role == care.Resident && l.MayOpen("/consult/doctors/"+string(consultation.Interpretation)) {
		out.Request = "/consult/doctors/" + string(consultation.Interpretation) + "?report=" + string(report)
	}
	return out, err
}
