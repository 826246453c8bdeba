package visit_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func (c *clinic) problems() string {
	var titles []string
	for _, row := range c.chart("").Panels[0].Rows {
		titles = append(titles, row.Title)
	}
	return fmt.Sprint(titles)
}

func TestProblemsCanBeClosedAndRecur(t *testing.T) {
	c := newClinic(t)
	c.station.Cut()
	c.review("diagnosis=支气管哮喘")
	c.Advance(day)
	note := c.review("diagnosis=哮喘；甲病；乙病").Note
	mark := func(name, status string) map[string]any {
		c.Advance(day)
		return map[string]any{"note": note, "diagnosis": name, "status": status}
	}
	c.station.Refused("no-problem", doctor, "record.mark-problem", mark("丙病", "resolved"))
	c.station.Refused("no-problem", doctor, "record.mark-problem", mark("甲病", "gone"))
	c.station.Do(doctor, "record.mark-problem", mark("哮喘", "resolved"))
	c.station.Do(doctor, "record.mark-problem", mark("甲病", "entered-in-error"))
	shows(t, c.problems(), "[乙病]")
	c.station.Do(doctor, "record.mark-problem", mark("甲病", "active"))
	c.review("diagnosis=哮喘")
	shows(t, c.problems(), "[哮喘 甲病 乙病]")
}

func TestAListOfDiagnosesUpdatesOneProblemEach(t *testing.T) {
	c := newClinic(t)
	c.review("diagnosis=原发性高血压；2型糖尿病")
	c.Advance(day)
	const list = "原发性高血压、2型糖尿病"
	note := c.station.Do(doctor, "record.write", map[string]any{
		"person": "p1", "complaint": "续方", "illness": "平稳", "allergies": "无", "findings": "未见异常", "plan": "按时服药",
		"diagnosis": list, "code": "I10,E11.9",
	}).About.ID
	shows(t, c.problems(), "[原发性高血压 2型糖尿病]")
	c.station.Do(doctor, "record.mark-problem", map[string]any{"note": note, "diagnosis": list, "status": "entered-in-error"})
	shows(t, c.problems(), "[原发性高血压 2型糖尿病]")
}

func TestReasonsForAVisitAreNotProblems(t *testing.T) {
	c := newClinic(t)
	c.review("diagnosis=网上咨询，未作诊断；体检；支架术后&code=Z71.9,Z00.0,Z95.5")
	c.review("diagnosis=高血压续方&code=Z76.0,I10")
	shows(t, c.problems(), "支架术后", "高血压续方", "!咨询", "!体检")
}

func TestProblemStatusInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c := newClinic(t)
	note := c.review("diagnosis=原发性高血压").Note
	u.sitAt(c, care.Desk, doctor)
	u.open("/record/note/" + string(note))
	u.follow("#problem-status button")
	u.inspect("problem-status")
	u.follow(`[name=lang]`)
	shows(t, u.text("#problem-status h3"), "Resolved")
	shows(t, c.problems(), "[]")
}

func TestARelativesIllnessesAreNoProblems(t *testing.T) {
	c := newClinic(t)
	c.note("past=老伴糖尿病、哮喘。儿子哮喘、癫痫。冠心病")
	shows(t, c.problems(), "冠心病", "!哮喘", "!癫痫")
}
