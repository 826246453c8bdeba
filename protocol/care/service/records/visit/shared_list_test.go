package visit_test

import (
	"regexp"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
)

// formKey matches a form's idempotency key, whose random base32 text can spell "CD4".
var formKey = regexp.MustCompile(`name="key" value="[A-Z2-7]{24}"`)

// protectedWork gives p1 tasks, reports, a referral and a booking that each point to a protected condition.
func (c *clinic) protectedWork() {
	c.diagnose("p1", "抑郁症", "") // protected by its wording, which the doctor is asked to confirm
	c.criticalReport("梅毒抗体阳性")
	c.criticalReport("CD4细胞计数")
	c.County().Seed(protocol.Ref{Kind: referral.KindProgress, ID: "r1"}, "p1", &referral.Progress{
		ID: "r1", Person: "p1", By: doctor.ID, Site: "v01", Recipient: "示范县医院 精神科", State: referral.Sent, At: c.Now(),
	})
	c.County().Seed(care.DepartmentKind.Ref("tb"), "", &care.Department{Name: "结核病科"})
	c.station.Seed(protocol.Ref{Kind: appointment.KindAppointment, ID: "a1"}, "p1", &appointment.Appointment{
		Person: "p1", State: appointment.Requested, Session: "s1", Org: "c2", Department: "tb", Doctor: township.ID,
		Site: "v01", Start: c.Now(), At: c.Now(),
	})
	c.Settle()
}

func TestSharedListsKeepTheRowsOfProtectedWork(t *testing.T) {
	c := newClinic(t)
	note := c.diagnose("p1", "肺结核", "A16.2")
	c.protectedWork()
	home := formKey.ReplaceAllString(c.get(care.Desk, doctor, "/"), "")
	shows(t, home, "/record/protection/", "/notifiable/card/"+string(note), "危急值", "!报告卡", "!CD4")
	for _, path := range []string{"/report", "/referral/list", "/appointment/today"} {
		shows(t, c.get(care.Desk, doctor, path), "王样例", care.NotListed)
	}
	shows(t, c.get(care.Desk, doctor, "/report/person/p1"), "特别保护", "!CD4细胞计数")
}

func TestTheListOfUnmatchedReportsNamesNoProtectedTest(t *testing.T) {
	c := newClinic(t)
	for number, title := range map[string]string{"1": "梅毒螺旋体抗体", "2": "血常规"} {
		c.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: "p1", Name: "舒生", Content: diagnosticreport.Content{
			Source: "c1", Number: number, Version: 1, Category: diagnosticreport.Lab, Title: title, Issued: c.Now(), Issuer: "示范县医院",
			Reviewer: "r1", Status: diagnosticreport.Final, Conclusion: "请复查",
		}})
	}
	shows(t, c.get(care.Portal, township, "/report/held"), "舒生", "血常规", care.NotListed, "!梅毒")
}

func TestTheRecallOfAProtectedMedicineNamesNobody(t *testing.T) {
	c := newClinic(t)
	c.County().Seed(chart.MedicineKind.Ref("risperidone"), "", &chart.Medicine{Generic: "利培酮片"})
	c.takes(chart.MedicationStatement{Name: "利培酮片", Dosage: chart.Dosage{Medicine: "risperidone"}})
	c.Settle()
	shows(t, c.get(care.Desk, doctor, "/taking/recall/risperidone"), "/taking/person/p1", "!王样例")
}
