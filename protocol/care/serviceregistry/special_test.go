package serviceregistry_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/serviceregistry"
)

// A report of a disease that is specially protected stands in a doctor's list without its title. It opens to who says
// why, for an hour, and to the person themself at any time.
func TestASpecialDiseaseOpensToWhoSaysWhy(t *testing.T) {
	w := caretest.New(t, serviceregistry.Services()...)
	v01, county := w.Station("v01"), w.County()
	county.Run(identity.Initial()...)
	w.Settle()
	whom := v01.Do(reader, "identity.card", identity.Card{Name: "张桂兰", Number: "990101195203091226", Sex: "2"}).About.ID
	herself := protocol.Actor{ID: whom, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "v01-k1"}
	for _, p := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
		page := caretest.Show[identity.ConsentPage](v01, herself, "identity.consent-page", map[string]any{"purpose": p})
		v01.Do(herself, "identity.consent", identity.Agreement{Person: whom, Purpose: p, Version: page.Form.Version})
	}
	w.Settle()
	paper := func(number, title, item string) {
		county.Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: whom, Name: "张桂兰", Content: diagnosticreport.Content{
			Source: "c1", Number: number, Version: 1, Category: diagnosticreport.Lab, Title: title, Issued: w.Now(), Issuer: "示范县医院", Reviewer: "d77", Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{{Code: "x", Name: item, Value: "阴性"}}}})
	}
	paper("1", "血常规", "白细胞")
	paper("2", "传染病筛查", "抗-HIV")
	w.Settle()

	list := func(who protocol.Actor) string {
		t.Helper()
		var titles []string
		for _, r := range caretest.Show[report.PersonPage](v01, who, "report.person", byPerson{whom}).Rows {
			titles = append(titles, r.Title)
		}
		return strings.Join(titles, " ")
	}
	if got := list(atStation); strings.Contains(got, "传染病") || !strings.Contains(got, "血常规") {
		t.Errorf("the doctor's list says %q", got)
	}
	sheet := map[string]any{"report": report.ReportID("c1", "2")}
	v01.ShowRefused("special", atStation, "report.staff", sheet)
	v01.Refused("special", atStation, report.Asked, report.Want{Report: report.ReportID("c1", "2")}) // nor is it printed
	caretest.Show[report.StaffSheet](v01, atStation, "report.staff", map[string]any{"report": report.ReportID("c1", "1")})
	if mine := caretest.Show[report.Mine](v01, herself, "report.mine", nil); len(mine.Rows) != 2 || mine.Rows[0].Title == "***" || mine.Rows[1].Title == "***" {
		t.Errorf("she herself sees %+v", mine.Rows)
	}

	v01.Refused("why-missing", atStation, "privacy.open-special", privacy.Reason{Person: whom, Why: "看"})
	v01.Refused("role", supervisor, "privacy.open-special", privacy.Reason{Person: whom, Why: "检查工作"})
	v01.Do(atStation, "privacy.open-special", privacy.Reason{Person: whom, Why: "复诊，要调整用药"})
	if got := list(atStation); !strings.Contains(got, "传染病筛查") {
		t.Errorf("opened, the list says %q", got)
	}
	caretest.Show[report.StaffSheet](v01, atStation, "report.staff", sheet)
	v01.ShowRefused("special", colleague, "report.staff", sheet)
	w.Settle()
	if rows := caretest.Show[privacy.TablePage](county, officer, "privacy.openings", nil).Table.Rows; len(rows) != 1 || rows[0].Cells[3].Text != "复诊，要调整用药" {
		t.Errorf("who checks sees %+v", rows)
	}
	w.Advance(61 * time.Minute)
	v01.ShowRefused("special", atStation, "report.staff", sheet)
}

func TestWhatIsASpecialDisease(t *testing.T) {
	says := func(text string) bool {
		v, err := protocol.Encode(map[string]any{"title": text})
		if err != nil {
			t.Fatal(err)
		}
		return care.Special(diagnosticreport.KindReport, v)
	}
	for _, text := range []string{"梅毒螺旋体抗体", "抗-HIV（1+2）", "诊断：A15.0", "B20", "F32.1 复诊", "肺结核复查", "RPR 试验"} {
		if !says(text) {
			t.Errorf("%q is shown to everybody", text)
		}
	}
	for _, text := range []string{"血常规", "维生素 B12", "糖化血红蛋白 A1C", "甲状腺", "Hive", "血压 128"} {
		if says(text) {
			t.Errorf("%q is hidden", text)
		}
	}
}
