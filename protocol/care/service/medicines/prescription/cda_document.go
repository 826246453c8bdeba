package prescription

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
	"xiangyi/protocol/clinical/diagnosis"
	"xiangyi/protocol/codec/cda"
)

// Documents are the reviewed prescriptions as hospitals and platforms hold them.
var Documents = parts.DocumentClass{
	Name: "prescription", Kind: medicationrequest.KindReview, Stop: KindStop, Current: currentDocument,
	Affected: func(w *protocol.Write) (care.ID, bool) {
		switch w.Ref.Kind {
		case chart.KindVisitNote: // a correction or a doctor's mark can protect it, or release it
			return "", len(w.Parents) > 0
		case care.KindSame: // a positive skin test counts for all linked records
			return "", true
		case chart.KindPrescription, medicationrequest.KindReview: // until it is reviewed nobody holds it
			return "", false
		}
		return rx.Affected(w)
	},
}

func currentDocument(r protocol.Reader, id, hospital care.ID) (out parts.CurrentDocument, err error) {
	c, lines, err := rx.ReadLines(r, id)
	if err != nil {
		return out, err
	}
	if out.Document, err = documentHeader(r, &c, hospital); err != nil {
		return out, err
	}
	out.Document.Sections = documentSections(&c, lines)
	review, err := r.Get(medicationrequest.ReviewKind.Ref(id))
	if err != nil {
		return out, err
	}
	out.Head, out.Restated = review.Head(), restated(&c, lines)
	inError, err := care.Retracted(r, c.Rec.Ref)
	if err != nil {
		return out, err
	}
	locked, err := rx.Withheld(r, id)
	switch {
	case inError:
		out.Withhold(parts.WithheldCancelled, parts.NotShared)
	case c.State == medicationrequest.Stopped:
		out.Withhold(parts.WithheldCancelled, "医生作废处方") // the reason may be specially protected
	case locked:
		out.Withhold(parts.WithheldProtected, parts.NotShared)
	case c.Review.State != medicationrequest.Good || c.State == medicationrequest.Draft:
		out.Withhold(parts.WithheldUnreviewed, parts.NotShared)
	case !slices.ContainsFunc(lines, stillOrdered):
		out.Withhold(parts.WithheldCancelled, status.StopAllergic.Reason().Label)
	}
	return out, err
}

func documentHeader(r protocol.Reader, c *rx.Case, hospital care.ID) (out cda.Document, err error) {
	station, _, err := care.OrganisationAt(r, c.Site)
	if err != nil {
		return out, err
	}
	if out, err = parts.SharedDocument(r, c.Person, c.By, station, hospital); err != nil {
		return out, err
	}
	out.Type, out.Version, out.Set, out.VisitID, out.Number = cda.Prescription, 1, string(c.ID), string(c.Note), c.Review.Code
	out.Visit, out.Written = c.At.In(care.Zone), cmp.Or(c.Stop.At, c.Review.At).In(care.Zone)
	out.Reviewer, err = parts.SharedPerson(r, c.Review.Reviewer)
	return out, err
}

func stillOrdered(l LineReading) bool { return l.Reason != status.StopAllergic.Reason() }

// lineOutcome says that a line was stopped or returned. WS/T 500 has no data elements for either.
func lineOutcome(l *LineReading) (out []cda.Entry) {
	if l.State == status.LineStopped || l.State == status.LineCancelled {
		out = append(out, cda.Remark("停用药品", l.Name+"："+cmp.Or(l.Reason.Label, "医生作废处方")))
	}
	if l.Returned.Pieces > 0 || !stillOrdered(*l) && l.Net.Pieces > 0 {
		amounts := fmt.Sprintf("%s：退回 %d %s，实发 %d %s", l.Name, l.Returned.Value, l.Returned.Unit, l.Net.Value, l.Net.Unit)
		out = append(out, cda.Remark("退药", amounts))
	}
	return out
}

func sharedRate(f chart.Frequency) (times, unit string) {
	switch {
	case f.Code == "":
		return "", ""
	case f.Times == 0:
		return "1", "次"
	case f.Days == 1:
		return strconv.Itoa(f.Times), "次/日"
	}
	return strconv.Itoa(f.Times), "次/" + strconv.Itoa(f.Days) + "日"
}

func documentSections(c *rx.Case, lines []LineReading) []cda.Section {
	diagnoses := cda.Section{Code: "29548-5", Name: "Diagnosis", Entries: []cda.Entry{cda.Text("DE05.01.025.00", "诊断名称", c.Diagnosis)}}
	for _, d := range diagnosis.Split(c.Diagnosis, c.Code) {
		if d.Code != "" {
			diagnoses.Entries = append(diagnoses.Entries, cda.Entry{Code: "DE05.01.024.00", Name: "诊断代码", Value: cda.Value{Table: cda.ICD10, Code: d.Code, Text: d.Name}})
		}
	}
	taken, fee := cda.Section{Code: "10160-0", Name: "HISTORY OF MEDICATION USE"}, rx.FeeOf(&c.Prescription)
	var outcomes []cda.Entry
	for i, l := range lines {
		outcomes = append(outcomes, lineOutcome(&l)...)
		if !stillOrdered(l) {
			fee -= rx.LineFee(&c.Lines[i])
			continue
		}
		l.Piece = cmp.Or(l.Piece, l.Ordered.Unit) // without it, the words have no unit
		total := cda.Quantity("DE06.00.135.00", "药物使用总剂量", strconv.Itoa(l.Ordered.Value), l.Ordered.Unit)
		form := l.Entry.Form
		if l.Entry.Herb() {
			form = "99" // 其他剂型: CV08.50.002 has no code for decoction pieces
		}
		often, _ := chart.FrequencyOf(l.Often)
		times, per := sharedRate(often)
		dose := string(l.Dose)
		if l.Unmeasured {
			dose = ""
		}
		taken.Entries = append(taken.Entries, cda.Entry{Code: "DE08.50.022.00", Name: "药物名称", Value: cda.Value{Text: paper.LineInWords(&l.PrescriptionLine)}, Under: []cda.Entry{cda.Text("DE08.50.043.00", "药物规格", l.Strength), total},
			Drug: &cda.Drug{Name: l.Name, Route: cda.Value{Table: cda.RouteTable, Code: l.Route, Text: cda.RouteTable.Display(l.Route)}, Form: cda.Value{Table: cda.FormTable, Code: form, Text: cda.FormTable.Display(form)},
				Times: times, Per: per, Dose: dose, DoseMin: string(l.DoseMin), Unit: l.Unit, Often: cda.Value{Code: often.Code, Text: often.Label}}})
	}
	taken.Entries = append(taken.Entries, cda.Entry{Code: "DE06.00.294.00", Name: "处方有效天数", Value: cda.Value{Text: strconv.Itoa(max(c.Valid, 1)), Unit: "天"}})
	remarks := c.Why
	if c.Formula != nil {
		for _, part := range paper.FormulaParts(c.Formula) {
			remarks += "；" + part[0] + "：" + part[1]
		}
	}
	if remarks != "" {
		taken.Entries = append(taken.Entries, cda.Text("DE06.00.179.00", "处方备注信息", strings.TrimPrefix(remarks, "；")))
	}
	taken.Entries = append(taken.Entries, outcomes...)
	return []cda.Section{diagnoses, taken, {Code: "48768-6", Name: "PAYMENT SOURCES", Entries: []cda.Entry{{Code: "DE07.00.004.00", Name: "处方药品金额", Value: cda.Value{Text: fee.Yuan(), Yuan: true}}}}}
}
