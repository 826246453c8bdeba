package visit_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestNoteEntryInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, true)
	for _, lang := range []string{"", "-en"} {
		d.open("/visit/new/p1")
		d.click(`[data-template]:nth-child(2)`)
		d.click("#f-collector")
		d.keys("王小样，儿子")
		d.click(`[data-template]:nth-child(3)`)
		if findings := d.text("#f-findings"); findings != "" {
			t.Errorf("an absent patient's examination is prefilled with %q", findings)
		}
		d.click(`[data-template]:nth-child(1)`)
		d.tabTo("#f-diagnosis", "高血压病")
		d.inspect("note-collector" + lang)
		d.follow(saveButton)
		shows(t, d.text("main"), "患者未到场，未行体格检查。代取药人：王小样，儿子。", "I10", "!初诊", "!First visit")

		d.open("/visit/new/p1")
		d.tabTo(`[name="vitals.sugar"]`, "6.2\t")
		d.until(`document.activeElement.name === 'vitals.meal' && (document.activeElement.value = 'fasting')`)
		d.tabTo("#f-complaint", "不适1天\t昨晚起病")
		d.tabTo("#f-diagnosis", map[string]string{"": "牙疼", "-en": "拉肚子"}[lang])
		d.tabTo("#f-plan", "观察")
		d.inspect("note-glucose" + lang)
		d.follow(saveButton)
		d.inspect("note-saved" + lang)
		shows(t, d.text("main"), "血糖 6.2 mmol/L（空腹）", map[string]string{"": "初诊", "-en": "First visit"}[lang])

		d.open("/identity/person/p1/helper")
		d.inspect("proxy" + lang)
		d.open("/identity/register")
		d.tabTo("#f-birth", "8个月\t")
		d.until(`document.getElementById('guardian').open`)
		d.inspect("register-age" + lang)
		d.follow(`[name=lang]`)
	}
	d.checkCodeFollowsDiagnosis()
}

func (d *desk) checkCodeFollowsDiagnosis() {
	d.open("/visit/new/p1")
	d.click("#f-diagnosis")
	d.search("原发性高血压")
	d.click("[role=option]")
	for _, step := range [][2]string{{"", "I10"}, {"待查", ""}, {"\b\b", "I10"}, {"；某病", "I10"}} {
		d.keys(step[0])
		if code := d.text("#f-code"); code != step[1] {
			d.Errorf("%s has the code %q", d.text("#f-diagnosis"), code)
		}
	}
	d.click("#f-code")
	d.keys(",Q21.0")
	d.click("#f-diagnosis")
	d.until(`document.activeElement.select(), true`)
	d.keys("某病")
	if code := d.text("#f-code"); code != "Q21.0" {
		d.Errorf("the code is %q, want only the typed one", code)
	}
	d.keys("；")
	d.search("原发性高血压")
	d.click("[role=option]")
	d.until(`document.getElementById('f-diagnosis').focus(), document.activeElement.setSelectionRange(0, 0), true`)
	d.keys("待查：")
	if code := d.text("#f-code"); code != "Q21.0" {
		d.Errorf("under a heading the code is %q, want only the typed one", code)
	}
}
