package visit_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func (c *clinic) chart(before string) *identity.Chart {
	in := map[string]string{"person": "p1"}
	if before != "" {
		in["before"] = before
	}
	return caretest.Show[identity.PersonPage](c.station, doctor, "identity.person", in).Chart
}

func TestChartOffersOnlyFiltersThatHaveEntries(t *testing.T) {
	c := newClinic(t)
	filters := func(before string) (labels []string) {
		for _, f := range c.chart(before).Timeline.Filters {
			labels = append(labels, f.Label)
		}
		return labels
	}
	if got := fmt.Sprint(filters("")); got != "[全部记录]" {
		t.Errorf("an empty chart offers %s", got)
	}
	_, err := c.write("diagnosis=感冒")
	c.must(err)
	for _, before := range []string{"", "2001-01-01T00:00:00Z"} {
		if got := fmt.Sprint(filters(before)); got != "[全部记录 门诊病历]" {
			t.Errorf("before %q the chart offers %s", before, got)
		}
	}
}

func TestRegistrationConsentsAndEndingsHaveTheirOwnPages(t *testing.T) {
	c := newClinic(t)
	shows(t, c.get(care.Desk, doctor, chartPath), "诊疗时间轴", "!村民小组", "!查看和登记", "!登记死亡")
	shows(t, c.get(care.Desk, doctor, chartPath+"/registration"), "村民小组", "更正资料", "!诊疗时间轴")
	shows(t, c.get(care.Desk, doctor, chartPath+"/consents"), "查看和登记", "登记代办人")
	shows(t, c.get(care.Desk, doctor, chartPath+"/endings"), "登记迁居", "登记死亡", "迁出与善后")
	shows(t, c.get(care.Portal, caretest.Staff("other", care.Scheduler), chartPath), "村民小组")
	var front []string
	for _, link := range caretest.Show[identity.PersonPage](c.station, doctor, "identity.person", care.AboutPerson{Person: "p1"}).Links {
		front = append(front, link.Label)
	}
	if got, want := strings.Join(front, " "), "挂号 测量记录 检查报告 正在用的药 照片 转诊 慢病随访 检查申请"; got != want {
		t.Errorf("in front: %s, want %s", got, want)
	}
}

func TestChartFollowsRolesConsentAndLocks(t *testing.T) {
	c := newClinic(t)
	shows(t, c.get(care.Desk, doctor, chartPath), "过敏史未记录", "!无已知过敏", "未记录用药")
	c.review("allergies=不详")
	shows(t, c.get(care.Desk, doctor, chartPath), "过敏史待核实", "!无已知过敏")
	c.busy()
	_, err := c.write("diagnosis=梅毒&complaint=皮损" + line(1, "阿莫西林胶囊", 250, 3))
	c.must(err)
	marked, err := c.write("diagnosis=难言之隐&protected=true")
	c.must(err)
	c.takes(chart.MedicationStatement{Name: "阿莫西林胶囊", Dosage: chart.Dosage{Medicine: "amoxicillin"}, Because: chart.VisitNoteKind.Ref(marked)})
	c.criticalReport("梅毒抗体阳性")
	// The fourth alert is for amoxicillin under her penicillin allergy.
	if page := c.chart(""); len(page.Alerts.Rows) != 4 || strings.Count(fmt.Sprint(page.Timeline.Rows), "受特别保护") != 4 {
		t.Errorf("locked records are missing: %v", page)
	}
	for _, channel := range []care.Channel{care.Desk, care.Portal} {
		shows(t, c.get(channel, doctor, chartPath), "2型糖尿病", "钾 6.8", "受特别保护的记录", "!梅毒", "!皮损", "!难言", "!阿莫西林")
		shows(t, c.get(channel, doctor, "/visit/renew/p1"), "2型糖尿病", "!梅毒", "!难言", "!阿莫西林")
	}
	hidden := []string{"!2型糖尿病", "!钾 6.8", "!158/84", "!二甲双胍"}
	for _, role := range []care.Role{care.Pharmacist, care.Scheduler, care.Supervisor} {
		who := caretest.Staff("other", role)
		shows(t, c.get(care.Portal, who, chartPath), append(hidden, "!/visit/new", "!/record/person")...)
		for _, link := range caretest.Show[identity.PersonPage](c.County(), who, "identity.person", care.AboutPerson{Person: "p1"}).Links {
			c.get(care.Portal, who, link.Href)
		}
	}
	stranger := caretest.Staff("d9", care.CountyDoctor)
	shows(t, c.get(care.Portal, stranger, chartPath), append(hidden, "/privacy/tie/p1")...)
	c.County().ShowRefused("no-tie", stranger, "visit.renew", care.AboutPerson{Person: "p1"})
	c.station.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &care.Consent{Person: "p1", Purpose: care.ConsentHealth})
	shows(t, c.get(care.Desk, doctor, chartPath), append(hidden, "诊疗记录未显示", "!没有未处理的危急值")...)
	shows(t, c.get(care.Desk, doctor, "/visit/renew/p1"), hidden...)
}

func TestTimelinePagesLoseAndRepeatNothing(t *testing.T) {
	c := newClinic(t)
	const visits = 22
	for i := range visits {
		c.review("")
		c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "p1", Technique: "counted", Pulse: "70"})
		c.Advance(time.Duration(i%3) * 400 * time.Millisecond)
	}
	seen, last, pages := map[string]bool{}, c.Now(), 0
	for before := ""; pages == 0 || before != ""; pages++ {
		page := c.chart(before).Timeline
		for _, row := range page.Rows {
			if seen[row.Path] || row.At.After(last) {
				t.Fatalf("repeated or out of order: %+v", row)
			}
			seen[row.Path], last = true, row.At
		}
		query, _ := url.ParseQuery(page.Older)
		before = query.Get("before")
	}
	if len(seen) != 2*visits || pages != 3 {
		t.Errorf("%d records on %d pages", len(seen), pages)
	}
}

func TestOnlyKnownAcuteProblemsExpire(t *testing.T) {
	c := newClinic(t)
	c.review("diagnosis=感冒；哮喘；支气管哮喘；某罕见病")
	c.Advance(8 * 365 * day)
	c.review("diagnosis=急性咽炎")
	var got []string
	for _, row := range c.chart("").Panels[0].Rows {
		got = append(got, row.Title)
	}
	shows(t, fmt.Sprint(got), "[哮喘 急性咽炎 某罕见病]")
}

func TestOnlyADoctorsOpeningIsLoggedAsCare(t *testing.T) {
	c := newClinic(t)
	for who, want := range map[care.Actor]protocol.Purpose{
		doctor:                               care.ForCare,
		caretest.Staff("s2", care.Scheduler): care.ForIdentity,
	} {
		before := c.County().Last()
		caretest.Show[identity.PersonPage](c.County(), who, "identity.person", care.AboutPerson{Person: "p1"})
		logged, err := c.County().Model.Next(t.Context(), before, 1, protocol.AllValues)
		if c.must(err); logged[0].Change.Purpose != want {
			t.Errorf("%s: logged as %q, want %q", who.Role, logged[0].Change.Purpose, want)
		}
	}
}

func TestALaterNoteErasesNoHistoryFromTheNextForm(t *testing.T) {
	c := newClinic(t)
	for _, step := range [][2]string{
		{"allergies=无&past=胃溃疡", "胃溃疡 无"},
		{"allergies=青霉素", "胃溃疡 青霉素"},
		{"allergies=不详", "胃溃疡 青霉素"},
		{"allergies=无&past=胃溃疡、痛风", "胃溃疡、痛风 青霉素"},
		{"allergies=磺胺&past=隐私&protected=true", " 青霉素"},
		{"allergies=不详", " 青霉素"},
	} {
		c.Advance(day)
		_, err := c.write(step[0])
		c.must(err)
		values := map[string]string{}
		for _, f := range caretest.Show[record.FormPage](c.station, doctor, "record.form", care.AboutPerson{Person: "p1"}).Fields {
			values[f.Name] = f.Value
		}
		if got := values["past"] + " " + values["allergies"]; got != step[1] {
			t.Errorf("after %s the form has %q, want %q", step[0], got, step[1])
		}
	}
}

func TestTimelineSaysWhatIsAbnormal(t *testing.T) {
	c := newClinic(t)
	c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "p1", Technique: "counted", Systolic: "116", Diastolic: "73", Sugar: "12"})
	c.Advance(time.Hour)
	c.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: "p1", Name: "王样例", Content: diagnosticreport.Content{
		Source: "c1", Number: "1", Category: diagnosticreport.Lab, Title: "生化", Issuer: "示范县医院",
		Issued: c.Now(), Reviewer: "r1", Status: diagnosticreport.Final,
		Items: []diagnosticreport.Item{{Code: "GLU", Name: "空腹血糖", Value: "6.5", Unit: "mmol/L", Range: "3.9-6.1"}},
	}})
	c.Settle()
	if rows := c.chart("").Timeline.Rows; len(rows) != 2 || rows[0].Status != "有需关注项" || rows[1].Title != "血糖" {
		t.Errorf("timeline: %+v", rows)
	}
}
