package hospital

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/records/record"
)

// visitWithSkinTest writes a note, and a reviewed prescription whose first line needs a skin test.
func (l *link) visitWithSkinTest() (note care.ID, words record.Words) {
	words = record.Words{Complaint: "咳嗽", Illness: "三天", Allergies: "无", Findings: "咽红", Diagnosis: "急性支气管炎；高血压", Code: "J20.9,I10", Plan: "复诊"}
	l.county.StateReason(countyDoctor, l.county.person)
	note = l.county.Do(countyDoctor, "record.write", record.Written{Person: l.county.person, Words: words}).About.ID
	l.county.SignNote(note)
	p := chart.Prescription{Person: l.county.person, Site: "county", By: "d02", Note: note, At: l.Now(), Diagnosis: "急性支气管炎",
		Lines: []chart.PrescriptionLine{
			{Name: "注射用青霉素钠", Unit: "万单位", Test: "before", Packs: 6, Dosage: chart.Dosage{Medicine: "pen", Dose: "80", Route: "403", Often: "bid", Days: 3}},
			{Name: "对乙酰氨基酚片", Unit: "g", Packs: 2, Dosage: chart.Dosage{Medicine: "par", Dose: "0.5", Route: "1", Often: "tid", Days: 4}},
		}}
	l.seed(chart.KindPrescription, "rx9", &p)
	l.seed(medicationrequest.KindReview, "rx9", &medicationrequest.Review{Person: p.Person, By: p.By, Site: p.Site, State: medicationrequest.Good,
		Revision: l.head(chart.PrescriptionKind.Ref("rx9")), At: p.At, Until: p.Until(), Reviewer: "y01", Code: "0123456789ABCDEF"})
	return note, words
}

func (l *link) positiveSkinTest() {
	l.seed(chart.KindSkinTest, "t1", &chart.SkinTest{Person: l.county.person, Prescription: "rx9", Medicine: "pen", Result: chart.SkinPositive, At: l.Now()})
}

func TestHospitalHoldsTheVisitAsItIsNow(t *testing.T) {
	l := newLink(t)
	note, words := l.visitWithSkinTest()
	l.is("visit", l.deliver(), "MDM^T02 MDM^T02")
	l.reads(wire(t, l.sent[0]), "J20.9^急性支气管炎^")
	l.reads(wire(t, l.sent[1]), "药物使用总剂量^WS363||2|盒")
	l.positiveSkinTest()
	l.is("skin test", l.deliver(), "MDM^T10")
	l.reads(wire(t, l.sent[2]), "注射用青霉素钠：皮试阳性")
	l.is("replaced", l.sent[2].First("TXA").Text(13), l.sent[1].First("TXA").Text(12))
	words.Diagnosis, words.Code = "二期梅毒", "A51.4"
	l.county.Do(countyDoctor, "record.correct", record.Correction{Note: note, Words: words, Why: "化验回来了"})
	l.is("protection cancels the note and both versions of the prescription", l.deliver(), "MDM^T11 MDM^T11 MDM^T11")
	l.is("again", l.deliver(), "")
}
