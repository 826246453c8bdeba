package visit_test

import (
	"net/url"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/host/web/webtest"
)

// issue submits the certificate's form.
func (c *clinic) issue(note care.ID, days string) error {
	page := caretest.Show[record.NotePage](c.station, doctor, "record.note", values{"note": note, "certificate": true})
	form := formOf(page.Certificate.Hidden)
	form.Set("note", string(note))
	form.Set("restDays", days)
	_, err := c.submit("record.correct", form.Encode())
	return err
}

func (c *clinic) correctCode(note care.ID, code string) {
	form := url.Values{"note": {string(note)}, "code": {code}, "why": {"补充编码"}}
	for _, f := range caretest.Show[record.NotePage](c.station, doctor, "record.note", values{"note": note}).Fields {
		form.Add(f.Name, f.Value)
	}
	_, err := c.submit("record.correct", form.Encode())
	c.must(err)
}

func TestACertificatePrintsOnlyAsItWasSigned(t *testing.T) {
	c := orderClinic(t)
	colleague := c.addColleague()
	note := c.reviewed("diagnosis=急性支气管炎&vitals.temperature=38.2" + line(1, "盐酸氨溴索片", 30, 3))
	c.station.Cut()
	path := "/record/print/" + string(note) + "?certificate=true"
	shows(t, c.shown(path), "建议休息天数", "!盖章")
	shows(t, c.get(care.Desk, colleague, path), "由接诊医生开具", "!restDays")
	for _, days := range []string{"15", "-1"} {
		if no, _ := protocol.AsRefusal(c.issue(note, days)); no == nil || no.Field != "restDays" {
			t.Errorf("%s days: %v", days, no)
		}
	}

	c.must(c.issue(note, "3"))
	date := func(days int) string { return c.Now().In(care.Zone).AddDate(0, 0, days).Format(time.DateOnly) }
	rest := "建议休息 3 天（" + date(0) + " 至 " + date(2) + "）"
	shows(t, c.shown(path), "签名后才能打印", "!盖章")
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), rest, "/do/signature.sign")
	c.signVisit(note)
	shows(t, c.shown(path), "青石村卫生站", "王样例", "急性支气管炎", rest, "石医生", "盖章", "!神清")
	c.payCash(note, "") // the prescription keeps its review

	c.correctCode(note, "J20.9")
	shows(t, c.shown(path), "!盖章")
	c.signVisit(note)
	shows(t, c.shown(path), rest, "盖章")

	c.must(c.issue(note, ""))
	c.signVisit(note)
	shows(t, c.shown(path), "盖章", "!"+rest)
	shows(t, c.get(care.Desk, doctor, "/record/note/"+string(note)), rest) // in the history
}

func TestAMissingCodeIsNamedBeforeSigning(t *testing.T) {
	c := orderClinic(t)
	note := c.saved("diagnosis=左手刀割伤" + line(1, "盐酸氨溴索片", 30, 3))
	shows(t, c.visitText(note), "没有 ICD-10 编码", "检查申请")
	c.correctCode(note, "S61.9")
	shows(t, c.visitText(note), "!没有 ICD-10 编码", "!还不能签名")
	c.signVisit(note)
}

func TestCodingAndCertifyingInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	note := string(d.saved("diagnosis=左手刀割伤&illness=切菜割伤%0A出血已止"))
	d.open("/visit/note/" + note)
	d.inspectBoth("uncoded")
	d.follow(`a[href$="?coding=true"]`)
	d.inspectBoth("coding")
	d.click("#f-code-search")
	d.search("刀割伤")
	d.keys(kb.Enter)
	d.until(`document.getElementById('f-code').value !== ''`)
	d.follow(`[action="/do/record.correct"] .primary`)
	shows(t, d.text("main"), "左手刀割伤", "!没有 ICD-10")

	const certificate = `a[href$="?certificate=true"]`
	d.follow(certificate)
	d.typeIn("#f-restDays", "5")
	d.follow(`[action="/do/record.correct"] .primary`)
	d.typeIn("[type=password]", password)
	d.follow(signButton)
	d.follow(certificate)
	d.inspectBoth("certificate")
	webtest.Await(t, d.tab, `!document.querySelector('[data-print]').hidden`)
	shows(t, d.text(".print-sheet"), "左手刀割伤", "建议休息 5 天")
}

func TestNoCertificateStatesADiagnosisThatTheSummaryHasInError(t *testing.T) {
	c := newClinic(t)
	path := "/record/print/" + string(c.note("diagnosis=2型糖尿病&code=E11.9")) + "?certificate=true"
	shows(t, c.get(care.Desk, doctor, path), "建议休息天数")
	var entry string
	c.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, "p1")
		entry = s.Conditions[0].Handle()
		return err
	})
	c.station.Do(doctor, "record.decide", map[string]any{"person": "p1", "entry": entry, "status": "entered-in-error"})
	shows(t, c.get(care.Desk, doctor, path), "还不能开证明", "核对病历", "!建议休息天数")
	shows(t, c.get(care.Desk, doctor, chartPath), "诊断与患者摘要不一致")
}

func TestAnEarlierRealEpisodeGetsItsCertificate(t *testing.T) {
	c := newClinic(t)
	const illness = "急性支气管炎"
	earlier, wrong, copied := c.note("diagnosis="+illness), c.note("diagnosis="+illness), c.note("diagnosis="+illness)
	certificate := func(note care.ID) string { return c.shown("/record/print/" + string(note) + "?certificate=true") }
	c.station.Do(doctor, "record.decide", values{"person": "p1", "entry": c.entry(illness).Handle(), "status": "entered-in-error"})
	shows(t, certificate(earlier), "还不能开证明")
	c.station.Do(doctor, "record.mark-problem", values{"note": wrong, "diagnosis": illness, "status": "entered-in-error"})
	shows(t, certificate(earlier), "建议休息天数")
	shows(t, certificate(wrong), "还不能开证明")
	shows(t, certificate(copied), "还不能开证明")
}
