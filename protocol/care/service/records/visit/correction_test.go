package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/host/web/webtest"
)

const withdrawButton = `[action="/do/correction.withdraw"] .primary`

func TestWrongPatientIsCorrectedInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c := moveClinic(t)
	note := c.reviewed(line(1, amlodipine, 5, 7))
	c.payCash(note, "")
	c.Settle()
	c.station.Cut()
	u.sitAt(c, care.Desk, doctor)
	u.open("/visit/note/" + string(note))

	u.clicks = 0
	u.follow(`[href^="/correction/record/"]`)
	u.inspect("withdraw")
	u.keys("李样例\r")
	u.until(`document.querySelector('#people a')`)
	u.follow(`#people a`)
	shows(t, u.text("main"), "李样例", "原发性高血压", amlodipine, "15.20")
	u.click(`[name=holder][value=patient]`)
	u.click(`[name="answers.0"][value^=remove]`)
	u.inspect("withdraw-move")
	u.follow(withdrawButton)
	c.Settle()
	shows(t, u.text("main"), "开方签名", "病历签名")
	u.keys(password)
	u.follow(signButton)
	if t.Logf("%d clicks", u.clicks); u.clicks > 6 {
		t.Errorf("moving a paid and dispensed visit takes %d clicks", u.clicks)
	}
	u.inspect("withdraw-moved")
	shows(t, u.text(".person"), "李样例", "青霉素")
	shows(t, u.text("main"), "本次接诊已签名", "原发性高血压", amlodipine, "15.20")

	u.open(chartPath)
	shows(t, u.text(".person"), "王样例", "!青霉素")
	shows(t, u.text("main"), "录入有误", "!原发性高血压", "!氨氯地平")
	u.inspect("withdraw-chart")
	u.open("/correction/record/visit-note/" + string(note))
	shows(t, u.text("main"), "已经作废", "写错了人", "处方", "原发性高血压", "已转移到")
	u.inspect("withdraw-entry")

	// A supervisor, in English, withdraws another note and leaves the allergy to the doctor.
	c.Advance(time.Minute)
	note, err := c.write("")
	c.must(err)
	c.station.Restore()
	c.Settle()
	u.sitAt(c, care.Portal, supervisor)
	u.open("/correction")
	u.follow(`[name=lang]`)
	u.inspect("withdraw-recent-en")
	u.open("/correction/person/p1")
	u.inspect("withdraw-person-en")
	u.follow(`[href$="` + string(note) + `"]`)
	u.follow(withdrawButton)
	shows(t, u.text(".errors"), "reason")
	u.click(`[name=reason][value=duplicate]`)
	u.inspect("withdraw-supervisor-en")
	u.follow(withdrawButton)
	shows(t, u.text("main"), "entered in error", "Entered twice", "!原发性高血压")
	c.Settle()
	u.sitAt(c, care.Desk, doctor)
	u.open("/record/allergies/" + string(note))
	u.inspect("withdraw-allergies-en")
	u.follow(`[action="/do/record.review-allergy"] button`)
	shows(t, u.text(".person"), "!青霉素")
	u.open(care.RetractionPath(chart.VisitNoteKind.Ref(c.paidVisit(line(1, atorvastatin, 20, 7)))) + "?to=p2")
	u.inspect("withdraw-move-en")
	shows(t, u.text("main"), "Who took the medicine?")
}

func TestBannerDoesNotDenyAnAllergy(t *testing.T) {
	c := newClinic(t)
	for _, allergies := range []string{"青霉素过敏", "无"} {
		c.Advance(day)
		_, err := c.write("allergies=" + allergies)
		c.must(err)
	}
	shows(t, c.get(care.Desk, doctor, "/record/person/p1"), "过敏：青霉素过敏", "!无已知过敏")
}
