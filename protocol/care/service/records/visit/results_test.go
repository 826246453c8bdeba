package visit_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
)

// postFields sends a form about p1 as the doctor.
func (c *clinic) postFields(name protocol.ActionName, fields string) (care.ID, error) {
	form, _ := url.ParseQuery(fields + "&person=p1")
	action, _ := c.station.Engine.Action(name)
	input, err := action.FromForm(form)
	c.must(err)
	a, err := c.station.Try(doctor, name, jsontext.Value(input))
	return a.About.ID, err
}

func (c *clinic) tapAnswer(b screen.Button) care.ID {
	c.t.Helper()
	form := url.Values{}
	for _, f := range b.Fields {
		form.Add(f.Name, f.Value)
	}
	id, err := c.postFields(protocol.ActionName(strings.TrimPrefix(b.Action, "/do/")), form.Encode())
	c.must(err)
	return id
}

func (c *clinic) inDays(n int) string {
	return c.Now().In(care.Zone).AddDate(0, 0, n).Format(time.DateOnly)
}

func (c *clinic) fromPaper(fields string) (care.ID, error) {
	return c.postFields("report.transcribe", fields+"&potassium.unit=mmol/L&creatinine.unit=µmol/L&day="+c.inDays(0))
}

func (c *clinic) enteredInError(kind protocol.Kind, id care.ID) {
	c.t.Helper()
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": kind, "id": id, "reason": "not-done"})
}

// doctorsTasks describes the station's open tasks, once chores and reactions have run.
func (c *clinic) doctorsTasks() (out string) {
	c.Chores()
	c.Settle()
	c.station.Look(func(r protocol.Reader) error {
		tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
		for _, t := range tasks {
			out += fmt.Sprintln(t.Value.Reason, t.Value.Words, t.Value.Subject)
		}
		return err
	})
	return out
}

func TestPaperResultIsCheckedOnEntry(t *testing.T) {
	c := newClinic(t)
	shows(t, fmt.Sprint(caretest.Show[any](c.station, doctor, "report.transcribe-form", care.AboutPerson{Person: "p1"})), "mg/dL")
	for fields, want := range map[string]protocol.Code{
		"":                     "no-result",
		"creatinine.value=2.1": "implausible",
		"creatinine.value=186&creatinine.unit=mg/dL":                           "implausible",
		"potassium.value=45&potassium.checked=true":                            "implausible",
		"potassium.value=高":                                                    "implausible",
		"other.hba1c.value=79&other.hba1c.unit=%25":                            "implausible",
		"other.hba1c.value=7.9&other.hba1c.unit=%25":                           "",
		"other.zinc.value=14&potassium.value=4":                                "no-test",
		"alt.value=40":                                                         "result-unit",
		"creatinine.value=12":                                                  "result-unlikely",
		"creatinine.value=12&creatinine.checked=true":                          "",
		"potassium.value=4&potassium.range=正常":                                 "result-range",
		"egfr.value=>90&egfr.unit=mL/min/1.73m²&egfr.range=>90":                "",
		"alt.value=1&alt.unit=µkat/L&platelets.value=90&platelets.unit=×10⁹/L": "",
		"potassium.value=4&day=" + c.inDays(1):                                 "sample-day",
	} {
		_, err := c.fromPaper(fields)
		if no, refused := protocol.AsRefusal(err); refused && no.Code == want {
			continue
		}
		if want != "" || err != nil {
			t.Errorf("%s: got %v, want %q", fields, err, want)
		}
	}
}

func TestPaperResultIsGradedStaysHereAndCanBeWithdrawn(t *testing.T) {
	c := pharmacyClinic(t)
	c.station.Cut()
	id, err := c.fromPaper("creatinine.value=186&potassium.value=6.8")
	c.must(err)
	metformin := line(1, "盐酸二甲双胍片", 500, 7)
	p := c.sheet(metformin)
	shows(t, serious(p)+fmt.Sprint(p.Known), "肾功能", "纸质结果转录")
	shows(t, c.doctorsTasks(), report.TaskCritical, "!"+report.TaskReview)
	shows(t, c.get(care.Desk, doctor, "/report/staff/"+string(id)), "≈24", "过高，危急", "非医院签发", "!医院未审核")
	c.station.Do(doctor, "report.handle", report.Handle{Report: id, Version: 1, Note: "已转诊", Outcome: care.CallBackOutcomes[1]})
	if rows := caretest.Show[report.Mine](c.station, caretest.Resident("p1"), "report.mine", nil).Rows; len(rows) > 0 {
		t.Errorf("the resident has %v", rows)
	}
	c.enteredInError(diagnosticreport.KindReport, id)
	shows(t, serious(c.sheet(metformin)), "!肾功能")
	c.station.Restore()
	shows(t, c.doctorsTasks(), "!报告")
	c.County().Look(func(r protocol.Reader) error {
		history, err := r.History(diagnosticreport.ReportKind.Ref(id))
		for _, h := range history {
			documents, err := report.SharedAt(r, &h, "c1")
			if c.must(err); len(documents) > 0 {
				t.Error("a transcribed result is sent")
			}
		}
		return err
	})
}

func TestProposedResultWarnsUntilItIsAnswered(t *testing.T) {
	const confirm, dismiss = 0, 2
	ibuprofen := line(1, "布洛芬混悬液", 200, 3)
	for _, answer := range []int{confirm, dismiss} {
		c := pharmacyClinic(t)
		c.station.Cut()
		p := c.review("results=Cr 186，eGFR 24")
		sheet := c.sheet(ibuprofen)
		shows(t, serious(sheet)+fmt.Sprint(sheet.Known), "损害肾脏", "eGFR 24", "病历提及，待核实")
		c.tapAnswer(p.Prompts[0].Answers[answer])
		if warns := strings.Contains(serious(c.sheet(ibuprofen)), "损害肾脏"); warns != (answer == confirm) {
			t.Errorf("after answer %d, warns is %v", answer, warns)
		}
		if again := c.review("").Prompts; len(again) > 0 {
			t.Errorf("asked again: %v", again)
		}
		c.enteredInError(chart.KindVisitNote, p.Note)
		shows(t, serious(c.sheet(ibuprofen)), "!损害肾脏")
		c.station.Restore()
		c.Settle()
		shows(t, c.get(care.Desk, doctor, "/report/person/p1"), "!医生转录")
	}
}

func TestProposedResultRemovesNoCaution(t *testing.T) {
	c := pharmacyClinic(t)
	better := "results=eGFR 95" + line(1, "盐酸二甲双胍片", 500, 7)
	shows(t, fmt.Sprint(c.sheet(better).Unchecked), "eGFR")
	shows(t, fmt.Sprint(c.sheet("results=Cr 2.1"+line(1, "布洛芬混悬液", 200, 3)).Unchecked), "单位有疑问")
	c.laboratory("1", diagnosticreport.Final, diagnosticreport.Item{Code: "GFR", Name: "eGFR", Value: "24"})
	shows(t, serious(c.sheet(better)), "/report/staff/c1.1")
}

func TestProtectedResultWarnsAndIsNotShown(t *testing.T) {
	c := pharmacyClinic(t)
	c.note("results=eGFR 24&protected=true")
	shows(t, serious(c.sheet(line(1, "布洛芬混悬液", 200, 3))), "受特别保护", "!肾")
	shows(t, c.get(care.Desk, doctor, "/record/summary/p1"), "!eGFR")
}

func TestPregnancyInANoteGradesReadingsAndReports(t *testing.T) {
	const pregnant, pressure = "person=p2&illness=现孕28周", "&vitals.systolic=150&vitals.diastolic=100"
	for _, protected := range []bool{false, true} {
		for _, oneSave := range []bool{false, true} {
			c := pharmacyClinic(t)
			fields := fmt.Sprint(pregnant, "&protected=", protected)
			if !oneSave {
				c.note(fields)
				fields = "person=p2"
			}
			note := c.note(fields + pressure)
			c.County().Do(care.Machine("hospital"), report.Receive, c.lowHaemoglobin())
			stored := c.doctorsTasks()
			shows(t, stored, "测量值达到危急范围", "报告带危急值")
			c.station.Look(func(r protocol.Reader) error {
				for _, ref := range []protocol.Ref{observation.ObservationKind.Ref(note), diagnosticreport.ReportKind.Ref("c1.1")} {
					rec, err := r.Get(ref)
					c.must(err)
					stored += string(rec.Head().Value)
				}
				return nil
			})
			shows(t, stored, "!pregnant", "!RF08", "!孕") // nobody has confirmed it
		}
	}
	c := pharmacyClinic(t)
	note, err := c.write("person=p2" + pressure)
	c.must(err)
	c.correctFields(note, "illness=现孕28周&findings=血压 150/100 mmHg。")
	shows(t, c.doctorsTasks(), "测量值达到危急范围")
}

// lowHaemoglobin is critical only in pregnancy.
func (c *clinic) lowHaemoglobin() diagnosticreport.Incoming {
	c.Settle()
	return diagnosticreport.Incoming{Person: "p2", Name: "李样例", Content: diagnosticreport.Content{
		Source: "c1", Number: "1", Category: diagnosticreport.Lab, Title: "血常规", Issued: c.Now(), Issuer: "示范县医院",
		Status: diagnosticreport.Final, Items: []diagnosticreport.Item{{Code: "718-7", Name: "血红蛋白", Value: "65", Unit: "g/L"}},
	}}
}

func (c *clinic) correctFields(note care.ID, fields string) {
	c.t.Helper()
	_, err := c.postFields("record.correct", fields+"&why=笔误&complaint=复诊&illness=同前&past=无&allergies=青霉素"+
		"&findings=神清&diagnosis=原发性高血压&plan=按时服药&note="+string(note))
	c.must(err)
}

func TestFollowUpReusesTheVisitsGlucose(t *testing.T) {
	for _, meal := range []string{"", "fasting"} {
		c := newClinic(t)
		_, err := c.postFields("followup.enrol", "condition=diabetes&since="+c.inDays(-200))
		c.must(err)
		shows(t, c.get(care.Desk, doctor, "/visit/new/p1"), "data-due", "已到期")
		c.review("vitals.sugar=8.9&vitals.meal=" + meal)
		_, err = c.postFields("followup.visit", "mode=clinic&glucose=8.9&date="+c.inDays(0))
		c.must(err)
		c.station.Look(func(r protocol.Reader) error {
			all, err := care.RecordsOf(r, observation.ObservationKind, "p1")
			if len(all) != 1 || all[0].Value.Meal != observation.Fasting {
				t.Errorf("meal %q: %d readings, want one that is fasting", meal, len(all))
			}
			return err
		})
	}
}

func TestKidneyResultIsGradedAlikeEverywhereAndOpensATask(t *testing.T) {
	const unit = "&egfr.unit=mL/min/1.73m²&creatinine.unit=µmol/L"
	for _, r := range []struct {
		before, fields, grade string
		task                  bool
	}{
		{"", "egfr.value=26", "偏低", false},
		{"", "egfr.value=26&egfr.range=>90", "偏低", false},
		{"", "egfr.value=12", "偏低", true},
		{"99", "egfr.value=12", "偏低", true},
		{"99", "egfr.value=40", "偏低", true},
		{"99", "creatinine.value=250", "偏高", true},
		{"99", "egfr.value=80", "未评估", false},
		{"30", "egfr.value=26", "偏低", false},
	} {
		t.Run(r.before+" "+r.fields, func(t *testing.T) {
			c := newClinic(t)
			if r.before != "" {
				_, err := c.postFields("report.transcribe", "egfr.value="+r.before+unit+"&day="+c.inDays(-1))
				c.must(err)
			}
			id, err := c.postFields("report.transcribe", r.fields+unit+"&day="+c.inDays(0))
			c.must(err)
			shows(t, c.get(care.Desk, doctor, "/report/staff/"+string(id)), ">"+r.grade+"<")
			if halved := r.before == "99" && r.fields == "egfr.value=40"; halved {
				shows(t, c.shown("/report/staff/"+string(id)), "eGFR 40 (↓", "!eGFR 99")
			}
			shows(t, c.get(care.Desk, doctor, "/record/summary/p1"), ">"+r.grade+"<", "纸质结果转录")
			if tasks := c.doctorsTasks(); strings.Contains(tasks, report.TaskReview) != r.task {
				t.Errorf("tasks: %q", tasks)
			}
		})
	}
}

func TestOneValueFromPaperIsCorrected(t *testing.T) {
	c := pharmacyClinic(t)
	c.station.Cut()
	id, err := c.fromPaper("creatinine.value=186&potassium.value=6.8")
	c.must(err)
	correct := func(version int, fields string) error {
		_, err := c.fromPaper(fmt.Sprintf("report=%s&version=%d&%s", id, version, fields))
		return err
	}
	page, metformin := "/report/staff/"+string(id), line(1, "盐酸二甲双胍片", 500, 7)
	shows(t, c.get(care.Desk, doctor, page), "更正结果")
	shows(t, c.get(care.Desk, doctor, "/report/transcribe/p1?report="+string(id)), `value="186"`, `value="6.8"`, c.inDays(0))

	c.must(correct(1, "creatinine.value=168&potassium.value=6.8"))
	shows(t, c.doctorsTasks(), report.TaskCritical)
	c.station.Do(doctor, "report.handle", report.Handle{Report: id, Version: 2, Note: "已转诊", Outcome: care.CallBackOutcomes[1]})
	shows(t, serious(c.sheet(metformin)), "肾功能")

	c.must(correct(2, "creatinine.value=68&potassium.value=6.8"))
	shows(t, serious(c.sheet(metformin)), "!肾功能")
	c.station.Restore()
	shows(t, c.doctorsTasks(), "!"+report.TaskCritical)
	shows(t, c.get(care.Desk, doctor, page), "6.8", "过高，危急")
	if no, _ := protocol.AsRefusal(correct(2, "potassium.value=4.8")); no == nil || no.Code != "changed" {
		t.Errorf("a stale form gives %v", no)
	}
}

func TestCorrectingAMistypedCriticalValueEndsItsAlarm(t *testing.T) {
	c := pharmacyClinic(t)
	id, err := c.fromPaper("potassium.value=6.8")
	c.must(err)
	_, err = c.fromPaper("version=1&potassium.value=4.8&report=" + string(id))
	c.must(err)
	shows(t, c.doctorsTasks(), "!"+report.TaskCritical)
}
