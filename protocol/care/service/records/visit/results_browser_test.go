package visit_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestResultsAndRechecksInBrowser(t *testing.T) {
	tab := webtest.Browser(t, 1366, 768)
	d := openDesk(t, tab, false, true)
	d.open("/visit/new/p1")
	d.inspect("results-blank")
	d.tabTo("#f-complaint", "膝痛3天\t劳累后起病")
	d.tabTo("#f-results", "Cr 186，eGFR 24")
	d.tabTo("#f-findings", "右膝压痛")
	d.tabTo("#f-diagnosis", "膝骨关节炎")
	d.tabTo("#f-plan", "休息")
	d.tabTo(`[name="recheck.after"]`, "2\t血压、血钾")
	d.pick("rx.1.medicine", "布洛芬")
	d.tabTo(`[name="rx.1.days"]`, "3")
	d.until(`document.querySelector('[data-alerts]').innerText.includes('损害肾脏')`)
	d.tabTo(`[name="rx.why"]`, "短期使用")
	d.inspect("results-preview")
	d.follow(saveButton)
	shows(t, d.text("main"), "损害肾脏", "复查安排："+d.inDays(14), "血肌酐 186 µmol/L")
	d.inspect("results-saved")
	d.tabTo(`[type=password]`, password)
	d.follow(signButton)
	d.station.Upload()
	d.Settle()
	sheet := webtest.Eval[string](t, tab, `document.querySelector('a[href^="/prescription/sheet/"]').pathname`)
	shows(t, d.get(care.Portal, pharmacist, sheet), "病历提及，待核实 24 mL/min")
	d.follow(`[action="/do/report.transcribe"] button`)
	shows(t, d.text(".person"), "eGFR 24 ("+d.inDays(0), "!待核实")
	d.Advance(14 * day)
	d.Chores()
	d.browseResults(care.Desk, "")
	d.follow(`[name=lang]`)
	d.station.Restore()
	d.browseResults(care.Portal, "-en")

	sites := pagetest.Sites{Services: d.services, Station: d.station, County: d.County(), Now: d.Now, Names: []string{"血压、血钾"}}
	for channel, lang := range map[care.Channel]screen.Lang{care.Kiosk: screen.Chinese, care.Phone: screen.English} {
		b := sites.Serve(t, tab, pagetest.On(channel, lang), caretest.Resident("p1"))
		b.Open("/")
		b.Press(`a[href="/recheck"]`)
		b.Check("recheck", "请找村医", "See your village doctor")
	}
}

func (d *desk) browseResults(channel care.Channel, lang string) {
	d.note("results=ALT 90")
	d.note("results=Cr 2.1")
	d.Settle()
	d.sitAt(d.clinic, channel, doctor)
	for name, path := range map[string]string{"home": "/", "chart": chartPath, "visit": "/visit/new/p1"} {
		d.open(path)
		d.until(`document.querySelector('a[href^="/recheck/person/"], a[href*="recheck-"]')`)
		d.inspect("results-" + name + lang)
	}
	d.open("/record/summary/p1")
	d.inspect("results-summary" + lang)
	d.follow(`[data-prompt] a[href^="/report/transcribe/"]`)
	const save = `[action="/do/report.transcribe"] .primary`
	d.tabTo(`[name="creatinine.value"]`, "0.2\tm")
	d.follow(save)
	d.inspect("results-form" + lang)
	d.click(`[name="creatinine.checked"]`)
	d.follow(save)
	d.follow(`[action="/do/report.dismiss"] button`)
	shows(d.T, d.text("main"), "0.2 mg/dL", "!ALT")

	d.open("/report/person/p1")
	d.follow(`a[href^="/report/transcribe/"]`)
	d.tabTo("#f-day", d.inDays(0))
	d.tabTo(`[name="platelets.value"]`, "80\t\t125-350")
	d.follow(save)
	d.inspect("results-report" + lang)

	d.open("/recheck/person/p1")
	d.tabTo(`[name="recheck.after"]`, kb.End+"\t左膝切口\t"+d.inDays(3))
	d.inspect("results-recheck" + lang)
	d.follow(`[action="/do/recheck.add"] .primary`)
	shows(d.T, d.text("main table"), "左膝切口")
	d.follow(`tr:last-child [action="/do/recheck.end"]:not(:has([name=done])) button`) // cancels it
	shows(d.T, d.text("main table"), "!左膝切口", "血钾")
}
