package consult

import (
	"cmp"
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/seal"
)

// minutesFileView gives the consultation record as a WS/T 500.45 document, the same at every site.
func minutesFileView(chart Chart) care.View {
	v := careView("consult.minutes-file", care.Everywhere, care.Clinicians)
	return care.Show(v, func(l *care.Look, in ByCase) (f care.File, err error) {
		c, err := viewCase(l, in.Case)
		if err == nil {
			err = cmp.Or(c.NeedType(consultation.Teleconsult), c.NeedOpinion())
		}
		if err != nil {
			return f, err
		}
		doc, err := minutesDocument(l, c, chart)
		if err != nil {
			return f, err
		}
		f.Name, f.Type = "C0045-"+doc.ID+".xml", "application/xml"
		if f.Data, err = doc.Encode(); errors.Is(err, cda.ErrCustodian) {
			err = protocol.Refuse("no-organisation-code", "机构还没有登记统一社会信用代码，不能生成共享文档")
		}
		return f, err
	})
}

// Documents are the consultation records as platforms hold them.
func (chart Chart) Documents() parts.DocumentClass {
	return disclosure.Class("consultation", consultation.KindCase, chart.SharedAt, reportKind)
}

// SharedAt gives the consultation record for a revision of a teleconsultation whose opinion is signed.
func (chart Chart) SharedAt(r protocol.Reader, at *protocol.Head, _ care.ID) ([]cda.Document, error) {
	var c consultation.Case
	if err := at.Decode(&c); err != nil || cmp.Or(c.NeedType(consultation.Teleconsult), c.NeedOpinion()) != nil {
		return nil, err
	}
	d, err := minutesDocument(r, &c, chart)
	return []cda.Document{d}, err
}

// attachedResults lists the reports and readings of a case, without those that are specially protected.
func attachedResults(r protocol.Reader, c *consultation.Case, chart Chart) (lines []string, err error) {
	entries, err := entriesOf(r, c)
	for _, e := range entries {
		about := e.Value.About
		if !attachable(about.Kind) || care.Locked(&e.Record) {
			continue
		}
		rec, err := r.Get(about)
		if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		var x *parts.Excerpt
		if err == nil && !care.Locked(&rec) {
			x, err = ownExcerpt(r, c, chart, about)
		}
		if err != nil {
			return nil, err
		}
		if x != nil {
			lines = append(lines, excerptLine(x))
		}
	}
	return lines, err
}

func minutesDocument(l protocol.Reader, c *consultation.Case, chart Chart) (doc cda.Document, err error) {
	v, _, readErr := care.Read(l, InvitationKind, c.ID)
	o, rec, err := care.Read(l, OpinionKind, c.ID)
	if err := cmp.Or(readErr, err); err != nil {
		return doc, err
	}
	if doc, err = parts.SharedDocument(l, c.Person, o.By, c.Organisation, v.Station); err != nil {
		return doc, err
	}
	doc.Type, doc.ID = cda.Consultation, seal.Sum([]byte(rec.Head().Rev.String())).String()[:32]
	doc.Set, doc.VisitID, doc.Visit, doc.Written = string(c.ID), string(c.ID), c.Accepted.In(care.Zone), c.Signed
	requester, readErr := parts.SharedPerson(l, c.By)
	doc.Authenticators = []cda.Authenticator{
		{Role: "会诊申请医师", Person: requester, Organisation: v.Inviting, At: c.At},
		{Role: "会诊医师", Person: doc.Author, Organisation: v.Invited, At: c.Signed},
		{Role: "会诊申请医疗机构", Organisation: v.Inviting, At: c.At},
		{Role: "会诊所在机构", Organisation: v.Invited, At: c.Signed},
	}
	results, err := attachedResults(l, c, chart)
	doc.Sections = minutesSections(&v, &o, strings.Join(results, "\n"))
	return doc, cmp.Or(readErr, err)
}

func minutesSections(v *Invitation, o *Opinion, results string) []cda.Section {
	text := cda.Text
	section := func(code, name string, entries ...cda.Entry) cda.Section {
		return cda.Section{Code: code, Name: name, Entries: entries}
	}
	var opinion []string
	for _, line := range o.lines() {
		opinion = append(opinion, line.Label+": "+line.Value)
	}
	return []cda.Section{
		section("51848-0", "Assessment note", text("DE06.00.182.00", "病历摘要", v.Illness)),
		section("29548-5", "Diagnosis", text("DE05.01.025.00", "西医诊断名称", v.Diagnosis)),
		section("", "辅助检查", text("DE04.30.009.00", "辅助检查结果", cmp.Or(results, "未附"))),
		section("18776-5", "TREATMENT PLAN", text("DE06.00.214.00", "会诊目的", v.Purpose)),
		section("", "会诊原因", text("DE06.00.319.00", "会诊类型", "远程会诊"), text("DE06.00.039.00", "会诊原因", v.Purpose)),
		section("", "会诊意见", text("DE06.00.018.00", "会诊意见", strings.Join(opinion, "\n"))),
		section("8648-8", "Hospital Course", text("DE06.00.296.00", "诊疗过程描述", v.Treatment)),
	}
}
