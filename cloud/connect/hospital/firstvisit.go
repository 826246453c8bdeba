package hospital

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/hl7"
)

// firstVisitTypes recognises TXA-2 by a code of HL7 table 0270, WS/T 500 or LOINC, or by a word of its name.
var firstVisitTypes = []struct {
	name         string
	codes, words []string
}{
	{consult.DiagnosisCertificate, nil, []string{"诊断证明", "疾病证明"}},
	{consult.DischargeSummary, []string{"DS", "C0049", "C0053", "18842-5"}, []string{"出院小结", "出院记录"}},
	{consult.InpatientRecord, []string{"HP", "C0032", "C0034"}, []string{"住院病", "入院记录"}},
	{consult.OutpatientRecord, []string{"C0002", "34108-1"}, []string{"诊病历"}},
}

func firstVisitType(txa *hl7.Segment) string {
	for _, t := range firstVisitTypes {
		named := func(word string) bool { return strings.Contains(text(txa.Field(2)), word) }
		if slices.Contains(t.codes, code(txa, 2)) || slices.ContainsFunc(t.words, named) {
			return t.name
		}
	}
	return ""
}

// firstTime is the first readable one of some time stamps.
func firstTime(stamps ...string) time.Time {
	for _, stamp := range stamps {
		if at, _, err := hl7.ParseTime(stamp, care.Zone); err == nil && !at.IsZero() {
			return at
		}
	}
	return time.Time{}
}

// firstVisitDocument reads an MDM message: a record on which a renewal can be based, or its withdrawal.
func (in *Inbox) firstVisitDocument(ctx context.Context, m *hl7.Message, event string) ([]deed, error) {
	if len(m.All("TXA")) != 1 || len(m.All("PID")) != 1 {
		return nil, wrong(hl7.SegmentSequence, "TXA", 0, "一条 MDM 消息要有一个 PID 段和一个 TXA 段")
	}
	txa, pid := m.First("TXA"), m.First("PID")
	if _, diagnostic := reportDocuments[code(txa, 2)]; diagnostic {
		return in.reportDocument(ctx, m, event)
	}
	var patient diagnosticreport.Incoming
	from, err := in.issuer(ctx, m)
	if err := cmp.Or(err, (&group{pid: pid}).whose(&patient)); err != nil {
		return nil, err
	}
	doc := documentreference.HospitalDocument{
		Person:    patient.Person,
		Type:      firstVisitType(txa),
		Issuer:    from.name,
		At:        firstTime(code(txa, 4), code(txa, 6), code(txa, 7)),
		Changed:   firstTime(code(m.First("EVN"), 2), code(m.First("MSH"), 7)),
		Withdrawn: event == "T11" || code(txa, 19) == "CA" || code(txa, 19) == "OB",
	}
	switch status := code(txa, 17); {
	case doc.Withdrawn:
	case doc.Type == "":
		return nil, wrong(hl7.DataType, "TXA", 2, "只收门诊病历、住院病历、出院小结、诊断证明和检查检验报告，请在 TXA-2 写明")
	case status != "AU" && status != "LA" || code(txa, 19) == "UN":
		return nil, wrong(hl7.DataType, "TXA", 17, "只收医生已签名、可供使用的病历（TXA-17 为 AU 或 LA）")
	}
	readDocumentBody(m, &doc, in.Now())
	out := &consult.IncomingDocument{
		Source: from.id, Number: lines(txa.Text(12)), IDNumber: patient.Document.Number, Name: nameOf(pid), Content: doc,
	}
	if event == "T10" {
		if out.Replaces = lines(txa.Text(13)); out.Replaces == "" {
			return nil, wrong(hl7.RequiredFieldMissing, "TXA", 13, "缺少被替换病历的编号 TXA-13")
		}
	}
	deeds := []deed{{name: consult.ReceiveDocument, input: out}}
	attached := func(obx *hl7.Segment) bool { return strings.HasPrefix(valueOf(obx), noAttachment) }
	if doc.Withdrawn || doc.Text == "" || !slices.ContainsFunc(m.All("OBX"), attached) {
		return deeds, nil
	}
	f := wrong(hl7.DataType, "OBX", 5, "病历的文字已收下，附件没有保存；请把附件的内容作为文字发送")
	return append(deeds, refusal(m, &diagnosticreport.Incoming{Content: diagnosticreport.Content{Issuer: from.name, Title: "MDM"}}, f)), f
}

// readDocumentBody takes the text from OBX and NTE, and the diagnosis from DG1 or its WS 363 data elements.
func readDocumentBody(m *hl7.Message, doc *documentreference.HospitalDocument, now time.Time) {
	body := []string{""}
	if doc.Facts = diagnosesOf(m, doc.Type == consult.OutpatientRecord); doc.Type == consult.DischargeSummary {
		issued := slices.MinFunc([]time.Time{doc.At, now}, time.Time.Compare)
		doc.Facts = append(doc.Facts, medicinesOf(m, issued)...)
	}
	readable, heading := false, ""
	for i := range m.Segments {
		switch s := &m.Segments[i]; s.Name {
		case "DG1":
			icd, name := coded(s, 3)
			doc.Code, doc.Diagnosis = lines(doc.Code, icd), lines(doc.Diagnosis, cmp.Or(text(s.Field(4)), name))
		case "AL1", "IAM":
			doc.Facts = append(doc.Facts, allergyOf(s)...)
		case "NTE":
			body[len(body)-1] = lines(body[len(body)-1], text(s.Field(3)))
		case "OBX":
			element, label := coded(s, 3)
			switch value := valueOf(s); {
			case value == "" || code(s, 11) == "D" || code(s, 11) == "W":
			case element == "DE05.01.025.00":
				doc.Diagnosis = lines(doc.Diagnosis, value)
			case element == "DE05.01.024.00":
				doc.Code = lines(doc.Code, s.Text(5))
			default:
				if element == allergyElement {
					label = "过敏史"
				}
				readable = readable || !strings.HasPrefix(value, noAttachment)
				if label != heading && label != "" { // many senders use one OBX a line
					body, value, heading = append(body, ""), label+"："+strings.TrimPrefix(value, label+"："), label
				}
				body[len(body)-1] = lines(body[len(body)-1], value+" "+unitOf(s.Field(6).Repeat(1)))
			}
		}
	}
	if readable || doc.Diagnosis != "" { // else the action refuses it as empty
		doc.Text = lines(strings.Join(body, "\f"))
	}
}

var provisional = regexp.MustCompile(`入院|初步|门.?急.?诊|术前|鉴别`)

// diagnosesOf reads DG1 and the WS 363 data elements, in which a name precedes its code. Of a stay, it leaves out
// those on admission.
func diagnosesOf(m *hl7.Message, outpatient bool) (out []documentreference.HospitalFact) {
	named, skipped := -2, false // the segment that last gave a single name, and whether it was left out
	for i := range m.Segments {
		s := &m.Segments[i]
		id, name := coded(s, 3)
		stage, status := text(s.Field(6)), code(s, 21)
		if s.Name == "OBX" && (id == "DE05.01.025.00" || id == "DE05.01.024.00") {
			id, name, stage, status = s.Text(5), valueOf(s), name, code(s, 11)
		} else if s.Name != "DG1" {
			continue
		} else if name = cmp.Or(text(s.Field(4)), name); code(s, 6) == "W" && name != "" {
			name += "？"
		}
		codes, isCode := clinical.ParseICD10(id)
		if isCode && named == i-1 {
			if !skipped {
				out[len(out)-1].Code = strings.Join(codes, ",")
			}
			continue
		}
		if s.Name == "OBX" && !isCode && !strings.ContainsAny(name, ";；、,， \n") {
			named = i
		}
		admitting := code(s, 6) == "A" || provisional.MatchString(stage)
		if skipped = status == "D" || status == "W" || admitting && !outpatient; !skipped {
			out = append(out, documentreference.HospitalFact{Fact: "condition", Name: name, Code: strings.Join(codes, ",")})
		}
	}
	return out
}
