package printing

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/prescriptiontest"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/custody"
)

const collectCode = "0123456789ABCDEF"

// prescribed puts a reviewed prescription on the station's disk.
func (v *village) prescribed(more ...chart.PrescriptionLine) {
	v.Helper()
	now := time.UnixMilli(v.now.Load())
	p := chart.Prescription{Person: granny, Site: "v01", By: "d1", At: now, Age: "77 岁", Diagnosis: "高血压", Lines: []chart.PrescriptionLine{
		{Dosage: chart.Dosage{Medicine: "amlodipine-5", Dose: "5", Route: "1", Often: "qd", Days: 7}, Name: "苯磺酸氨氯地平片", Strength: "5mg", Unit: "mg", Packs: 1, Fen: 520}}}
	p.Lines = append(p.Lines, more...)
	c := v.write("prescription.compose", chart.PrescriptionKind.Ref("rx1"), granny, &p)
	v.write("signature.sign", protocol.Ref{Kind: medicationrequest.KindReview, ID: "rx1"}, granny, &medicationrequest.Review{Person: granny, By: "d1", Site: "v01", Revision: c.Rev(0).String(),
		State: medicationrequest.Good, Signed: now, At: now, Reviewer: "y1", Until: p.Until(), Code: collectCode})
	v.write("signature.sign", protocol.Ref{Kind: prescription.KindRight, ID: collectCode}, "", &prescription.Right{Term: custody.Term{Holder: "v01", Cutoff: p.Until()}, Prescription: "rx1", Until: p.Until(), Used: "no"})
	v.write("people", care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "清溪村卫生站", Site: "v01"})
}

// Who chose where to collect it gets a slip with the code, which does not say what for; the prescription itself comes out on A4.
func TestAPrescriptionComesOutOnASlipAndOnAPage(t *testing.T) {
	v := open(t)
	v.prescribed()
	v.run()
	chosen := v.write(prescription.Choose, protocol.Ref{Kind: chart.KindPharmacyChoice, ID: "rx1"}, granny, &medicationrequest.Choice{Person: granny, Place: "v01", Site: "v01", Code: collectCode})
	v.until(printing.JobID(chosen.Position, printing.Slip), printing.Printed)
	slips := v.paper.Slips()
	if len(slips) != 1 {
		t.Fatalf("%d slips", len(slips))
	}
	for _, want := range []string{"取药凭条", prescriptiontest.PickupNumber(collectCode), "欧阳*兰", "清溪村卫生站", "最晚1月7日取", "5.20 元", "[QR https://health.example/prescription/check?code=" + collectCode + "]"} {
		if !strings.Contains(slips[0].Text, want) {
			t.Errorf("the slip lacks %q:\n%s", want, slips[0].Text)
		}
	}
	if strings.Contains(slips[0].Text, "氨氯地平") || strings.Contains(slips[0].Text, "高血压") {
		t.Errorf("the slip says what she has:\n%s", slips[0].Text)
	}
	asked := v.write(prescription.Ask, protocol.Ref{Kind: prescription.KindPrint, ID: "rx1.v01"}, granny, &prescription.Print{Prescription: "rx1", On: prescription.Page, Pages: 1})
	v.until(printing.JobID(asked.Position, printing.Report), printing.Printed)
	sheet := text(t, v.paper.Pages()[0].PDF)
	for _, want := range []string{"处方笺", "欧阳秀兰", "77 岁", "高血压", "苯磺酸氨氯地平片", "每天 1 次", "5.20", "0123-4567-89AB-CDEF", "电子签名"} {
		if !strings.Contains(sheet, want) {
			t.Errorf("the page lacks %q:\n%s", want, sheet)
		}
	}
}

func TestACopyForTheBrowserQueuesNoJob(t *testing.T) {
	v := open(t)
	v.prescribed()
	v.run()
	ref := protocol.Ref{Kind: prescription.KindPrint, ID: "rx1.v01"}
	copied := prescription.Print{Prescription: "rx1", On: prescription.Page, Pages: 1}
	copied.Browser = true
	v.writeAs(doctor, prescription.Ask, ref, granny, &copied)
	copied.Browser, copied.Pages = false, 2
	second := v.writeAs(doctor, prescription.Ask, ref, granny, &copied)
	v.until(printing.JobID(second.Position, printing.Report), printing.Printed)
	if n := len(v.paper.Pages()); n != 1 {
		t.Errorf("the station printed %d pages, want only the second copy", n)
	}
}

func TestBagLabelsComeOutAsSlipsAndTheInfusionSheetAsAPage(t *testing.T) {
	v := open(t)
	now := time.UnixMilli(v.now.Load())
	dosage := chart.Dosage{Medicine: "saline", Dose: "250", Route: "404", Often: "bid", Days: 1}
	v.prescribed(chart.PrescriptionLine{Dosage: dosage, Name: "氯化钠注射液", Strength: "250ml", Unit: "ml", Packs: 2, Group: 1, Rate: 40})
	v.write("prescription.hand-out", protocol.Ref{Kind: medicationdispense.KindHandout, ID: "h1"}, granny, &medicationdispense.Handout{
		Person: granny, Prescription: "rx1", Code: collectCode, Place: "v01", Site: "v01", At: now,
		Lines: []medicationdispense.Given{{Medicine: "amlodipine-5", Packs: 1}, {Medicine: "saline", Packs: 2}},
	})
	v.write("prescription.hand-out", protocol.Ref{Kind: prescription.KindRight, ID: collectCode}, "", &prescription.Right{
		Term: custody.Term{Holder: "v01"}, Prescription: "rx1", Used: "yes", Handout: "h1",
	})
	v.run()
	for on, what := range map[string]printing.What{prescription.OnLabels: printing.Slip, prescription.OnInfusionSheet: printing.Report} {
		ref := protocol.Ref{Kind: prescription.KindPrint, ID: care.ID("rx1." + on + now.In(care.Zone).Format(".060102") + ".v01")}
		asked := v.writeAs(doctor, prescription.Ask, ref, granny, &prescription.Print{Prescription: "rx1", On: on, Pages: 1})
		v.until(printing.JobID(asked.Position, what), printing.Printed)
	}
	slips := v.paper.Slips()
	if len(slips) != 2 {
		t.Fatalf("%d slips, want one for each of today's doses", len(slips))
	}
	for _, paper := range []string{slips[0].Text, slips[1].Text, text(t, v.paper.Pages()[0].PDF)} {
		t.Log(paper)
		for _, want := range []string{"欧阳秀兰", "氯化钠注射液", "第 1 组", "请询问"} {
			if !strings.Contains(paper, want) {
				t.Errorf("the paper lacks %q", want)
			}
		}
	}
}

func TestAReportForTheBrowserNeedsNoJob(t *testing.T) {
	for _, browser := range []bool{true, false} {
		var copied report.Print
		copied.Browser = browser
		value, err := protocol.Encode(&copied)
		if err != nil {
			t.Fatal(err)
		}
		got, err := needsNoJob(&protocol.Change{Action: report.Asked, Writes: []protocol.Write{{Value: value}}})
		if err != nil {
			t.Fatal(err)
		}
		if got != browser {
			t.Errorf("with browser=%v, needsNoJob is %v", browser, got)
		}
	}
}
