package correction_test

import (
	"bytes"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
)

func (c *clinic) reads(person care.ID, ref protocol.Ref) string {
	return c.page(c.station, caretest.Resident(person), "report.read", form{"report": ref.ID}, nil)
}

func (c *clinic) filed(number string) protocol.Ref {
	ref := protocol.Ref{Kind: report.KindFiling, ID: report.ReportID("c1", number)}
	return diagnosticreport.ReportKind.Ref(read[report.Filing](c.county, ref).Report)
}

func TestHospitalMovesAReport(t *testing.T) {
	for _, how := range []string{"checked", "cancelled", "returned"} {
		t.Run(how, func(t *testing.T) {
			c := newClinic(t)
			first := c.receive(c.glucose("p1", "7", 1, "15.2", diagnosticreport.High))
			shows(t, c.reads("p1", first), "15.2")
			c.receive(c.glucose("p2", "7", 2, "15.2", diagnosticreport.High))
			shows(t, c.reads("p1", first), "refused: disputed")
			shows(t, c.page(c.station, caretest.Resident("p1"), "report.mine", form{}, nil), "!血糖")
			shows(t, c.chart(c.station, "p1"), "可能是别人的")

			attach := form{"held": "c1.7.2", "person": "p2"}
			c.county.Refused("other-person", countyDoctor, "report.attach", attach)
			switch how {
			case "returned":
				c.county.Do(countyDoctor, "report.return", form{"held": "c1.7.2", "reason": "医院发错了"})
				c.Settle()
				shows(t, c.reads("p1", first), "15.2")
				return
			case "checked":
				attach["checked"] = true
				c.county.Do(countyDoctor, "report.attach", attach)
				c.Settle()
			case "cancelled":
				gone := c.glucose("p1", "7", 3, "15.2", diagnosticreport.High)
				gone.Status = diagnosticreport.Cancelled
				c.receive(gone)
				c.receive(c.glucose("p2", "7", 2, "15.2", diagnosticreport.High))
			}
			shows(t, c.reads("p1", first), "!15.2")
			shows(t, c.reads("p2", c.filed("7")), "15.2")
			c.receive(c.glucose("p2", "7", 4, "14.1", diagnosticreport.High))
			shows(t, c.reads("p2", c.filed("7")), "14.1")
			if read[diagnosticreport.Report](c.county, first).Person != "p1" {
				t.Error("a record changed its patient")
			}
		})
	}
}

func TestCriticalReportIsRefiledOfflineWithItsAlertAndFile(t *testing.T) {
	c := newClinic(t)
	pdf := bytes.Repeat([]byte("%PDF"), 100)
	paper := c.glucose("p1", "8", 1, "33.0", diagnosticreport.VeryHigh)
	paper.Panels = []diagnosticreport.Panel{{Key: "GLU", Title: "血糖", Items: 1, Issued: c.Now(), Status: diagnosticreport.Final, Reviewer: "r1"}}
	paper.Panels[0].Attachments = []diagnosticreport.Attachment{report.NewAttachment(paper.Items[0], pdf)}
	first := c.receive(paper)
	c.county.Do(care.Machine("hospital"), report.StoreChunk, report.Chunks(first.ID, pdf)[0])
	c.Settle()

	c.station.Cut()
	in := wrong(first)
	in.To = "p2"
	moved := c.station.Do(doctor, correction.Withdraw, in).About
	shows(t, c.chart(c.station, "p1"), "!33.0", "!危急值待处理")
	shows(t, c.chart(c.station, "p2"), "33.0", "危急值待处理")
	c.station.Restore()
	c.Settle()
	file := caretest.Show[care.File](c.station, doctor, report.AttachmentView, form{"report": moved.ID})
	if !bytes.Equal(file.Data, pdf) || read[diagnosticreport.Report](c.county, first).Status != diagnosticreport.Cancelled {
		t.Error("the file did not follow, or released stations still show the first report")
	}
}

func TestWithdrawnReportAndItsLateVersionReachAPerson(t *testing.T) {
	c := newClinic(t)
	first := c.receive(c.glucose("p1", "9", 1, "5.0", diagnosticreport.Normal))
	c.station.Cut()
	c.station.Do(doctor, correction.Withdraw, wrong(first))
	shows(t, taskWords(c.station, care.Doctor), "请核对是谁的")
	c.receive(c.glucose("p1", "9", 2, "33.0", diagnosticreport.VeryHigh))
	c.station.Restore()
	c.Settle()
	shows(t, taskWords(c.county, care.CountyDoctor), "带危急值")
	c.receive(c.glucose("p1", "9", 5, "6.0", diagnosticreport.Normal))
	shows(t, c.page(c.county, countyDoctor, "report.held", form{}, nil), "c1.9.1.v01", "c1.9.2.county", "c1.9.5")
	shows(t, c.chart(c.county, "p1"), "!血糖")
	c.station.Do(doctor, "report.attach", form{"held": "c1.9.1.v01", "person": "p2"})
	c.Settle()
	shows(t, c.reads("p2", c.filed("9")), "5.0")
}

func TestSignedInterpretationBesideANewerReportWarns(t *testing.T) {
	c := newClinic(t)
	ref := c.receive(c.glucose("p1", "10", 1, "5.0", diagnosticreport.Normal))
	c.Advance(time.Minute)
	now := c.Now()
	c.county.Seed(consultation.CaseKind.Ref("k1"), "p1", &consultation.Case{
		ID: "k1", Type: consultation.Interpretation, Person: "p1", Site: "v01", By: "p1", Doctor: countyDoctor.ID, Organisation: "c1",
		State: consultation.Closed, Outcome: consultation.Completed, At: now, Queued: now, Accepted: now, Signed: now, Closed: now,
	})
	c.county.Seed(protocol.Ref{Kind: consult.KindEntry, ID: "e1"}, "p1", &consult.Entry{
		Case: "k1", Person: "p1", By: "p1", Role: care.Resident, About: ref, At: now,
	})
	c.county.Seed(protocol.Ref{Kind: consult.KindInterpretation, ID: "k1"}, "p1", &consult.Explanation{
		Person: "p1", By: countyDoctor.ID, At: now, Text: "血糖正常，不用处理", Reports: []consult.ReportVersion{{ID: ref.ID, Version: 1}},
	})
	c.Settle()
	patient, in := caretest.Resident("p1"), form{"case": "k1"}
	outdated := func() bool { return caretest.Show[consult.CasePage](c.station, patient, "consult.case", in).Outdated }
	shows(t, c.page(c.station, patient, "consult.case", in, nil), "血糖正常", "!有更正")
	if outdated() {
		t.Error("warns although nothing changed")
	}
	c.Advance(time.Hour)
	c.receive(c.glucose("p1", "10", 2, "13.5", diagnosticreport.High))
	shows(t, c.page(c.station, patient, "consult.case", in, nil), "血糖正常", "13.5", "解读以后报告有更正")
	if !outdated() {
		t.Error("no warning on the page")
	}

	c.station.Do(doctor, correction.Withdraw, wrong(ref))
	c.Settle()
	shows(t, c.page(c.station, patient, "consult.case", in, nil), "已作废", "!13.5")
	shows(t, taskWords(c.county, care.CountyDoctor), "请核对当时的意见")
	c.county.Do(countyDoctor, "consult.reviewed", in)
	shows(t, taskWords(c.county, care.CountyDoctor), "!请核对当时的意见")
}
