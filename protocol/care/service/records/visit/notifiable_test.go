package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/notifiable"
)

var township = caretest.Staff("t01", care.CountyDoctor)

func noteOf(diagnosis, code string) map[string]any {
	return map[string]any{
		"complaint": "发热", "illness": "一天", "allergies": "无", "findings": "咽红", "diagnosis": diagnosis, "code": code, "plan": "休息",
	}
}

func (c *clinic) diagnose(person care.ID, diagnosis, code string) care.ID {
	c.t.Helper()
	c.Advance(time.Minute)
	in := noteOf(diagnosis, code)
	in["person"] = person
	id := c.station.Do(doctor, "record.write", in).About.ID
	c.Settle()
	return id
}

// wantReportTasks expects one open task for each phrase, and no other.
func (c *clinic) wantReportTasks(at *caretest.Site, role care.Role, phrases ...string) {
	c.t.Helper()
	c.Settle()
	var open []string
	at.Look(func(r protocol.Reader) error {
		found, err := care.All(r, care.TaskKind, care.TasksByFor.Where(string(role), "open"))
		for _, f := range found {
			if f.Value.Reason == "notifiable" {
				open = append(open, fmt.Sprint(f.Value.Words, " urgent=", f.Value.Now))
			}
		}
		return err
	})
	if len(open) != len(phrases) {
		c.t.Fatalf("the tasks of %s are %q, want %q", role, open, phrases)
	}
	shows(c.t, strings.Join(open, " "), phrases...)
}

func (c *clinic) reportCard(note care.ID) notifiable.ReportInput {
	return notifiable.ReportInput{Note: note, Details: notifiable.Details{
		Onset: c.Now().Add(-day).Format(time.DateOnly), Certainty: "临床诊断病例", Occupation: "农民", Phone: "无", Address: "一组",
	}}
}

func TestAReportCardGoesFromTheStationToTheTownship(t *testing.T) {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-01-01"}) // the duty needs no consent
	c.station.Cut()
	c.diagnose("p2", "荨麻疹", "L50.9")
	note := c.diagnose("p2", "流行性感冒", "J11.1")
	due := c.Now().Add(day).In(care.Zone).Format("2006-01-02 15:04")
	c.wantReportTasks(c.station, care.Doctor, "24 小时")
	shows(t, c.get(care.Desk, doctor, "/notifiable/card/"+string(note)), "陈测一", "丙类", due, "尚未传到县里", "不向疾控上传")
	for code, change := range map[protocol.Code]func(*notifiable.Details){
		"onset-wrong":       func(d *notifiable.Details) { d.Onset = "2099-01-01" },
		"workplace-missing": func(d *notifiable.Details) { d.Occupation = "教师" },
		"reason-missing":    func(d *notifiable.Details) { d.Certainty = "不属于报告病例" },
	} {
		in := c.reportCard(note)
		change(&in.Details)
		c.station.Refused(code, doctor, "notifiable.complete", in)
	}
	c.station.Do(doctor, "notifiable.complete", c.reportCard(note))
	c.wantReportTasks(c.station, care.Doctor)

	c.station.Restore()
	c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
	c.Advance(day + time.Hour)
	shows(t, c.get(care.Portal, township, "/notifiable"), "陈测一", "已超过报告时限")
	filing := notifiable.FilingInput{Note: note, Outcome: "reported"}
	c.County().Refused("number-missing", township, "notifiable.file", filing)
	filing.Number = "K-001"
	c.County().Do(township, "notifiable.file", filing)
	c.wantReportTasks(c.County(), care.CountyDoctor)
	shows(t, c.get(care.Desk, doctor, "/notifiable/card/"+string(note)), "卫生院已报出", "K-001")
	other := caretest.Staff("t02", care.CountyDoctor)
	c.County().ShowRefused("not-notifiable", other, "notifiable.card", map[string]any{"note": note})
	shows(t, c.get(care.Portal, other, "/notifiable"), "!陈测一")

	c.diagnose("p2", "流感复诊", "")
	c.wantReportTasks(c.station, care.Doctor)
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "wrong-patient"})
	c.wantReportTasks(c.County(), care.CountyDoctor, "订正", "24 小时") // the second visit is now the first
	shows(t, c.get(care.Portal, township, "/notifiable/card/"+string(note)), "待订正", "K-001")
	c.County().Do(township, "notifiable.file", notifiable.FilingInput{Note: note, Outcome: "not-required", Why: "已删除"})
	c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
}

func TestReportTasksFollowTheDiagnosis(t *testing.T) {
	c := newClinic(t)
	note := c.diagnose("p1", "疑似霍乱", "")
	c.wantReportTasks(c.station, care.Doctor, "2 小时内报出 urgent=true")
	c.wantReportTasks(c.County(), care.CountyDoctor, "2 小时内网络直报 urgent=true")
	in := noteOf("急性胃肠炎", "A09.9")
	in["note"], in["why"] = note, "检验已排除"
	c.station.Do(doctor, "record.correct", in)
	c.wantReportTasks(c.station, care.Doctor)
	c.wantReportTasks(c.County(), care.CountyDoctor)

	note = c.diagnose("p1", "肺结核", "A16.2")
	c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
	shows(t, c.get(care.Portal, township, "/notifiable"), "/notifiable/card/", "!王样例", "!结核")
	c.County().ShowRefused("no-tie", township, "record.person", care.AboutPerson{Person: "p1"})
	c.County().ShowRefused("special", township, "notifiable.card", map[string]any{"note": note})
}

func TestACardThatChangedUnderTheOpenPageIsNotMarkedAsFiled(t *testing.T) {
	c := newClinic(t)
	note := c.diagnose("p1", "流行性感冒", "J11.1")
	card := c.reportCard(note)
	c.station.Do(doctor, "notifiable.complete", card)
	c.Settle()
	opened := func() notifiable.FilingInput {
		_, seen, _ := strings.Cut(c.get(care.Portal, township, "/notifiable/card/"+string(note)), `name="seen" value="`)
		seen, _, _ = strings.Cut(seen, `"`)
		return notifiable.FilingInput{Note: note, Outcome: "reported", Number: "K-001", Seen: seen}
	}
	stale := opened()
	c.Advance(time.Minute)
	card.Certainty = "确诊病例"
	c.station.Do(doctor, "notifiable.complete", card)
	c.Settle()
	c.County().Refused("changed", township, "notifiable.file", stale)
	c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
	c.County().Do(township, "notifiable.file", opened())
	c.wantReportTasks(c.County(), care.CountyDoctor)
}
