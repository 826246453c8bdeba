package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

const withdrawButton = `[action="/do/correction.withdraw"] .primary`

func TestWrongPatientIsCorrectedInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c := newClinic(t)
	right := care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01", Keys: pinyin.Index("李样例")}
	c.station.Register("p2", right, care.ConsentBasic, care.ConsentHealth)
	c.certify()
	c.station.Cut()
	note, err := c.write(line(1, "苯磺酸氨氯地平片", 5, 7))
	c.must(err)
	u.sitAt(c, care.Desk, doctor)
	u.open("/visit/note/" + string(note))
	u.keys(password)
	u.follow(signButton)
	shows(t, u.text("main"), "本次接诊已签名", "待药师审核")

	u.clicks = 0
	u.follow(`[href^="/correction/record/"]`)
	u.inspect("withdraw")
	u.click("#f-q")
	u.keys("李样例\r")
	u.until(`document.querySelector('[name=to]')`)
	u.click(`[name=to][value=p2]`)
	u.click(`[name="answers.0"][value^=remove]`)
	u.inspect("withdraw-refile")
	u.follow(withdrawButton)
	u.inspect("withdraw-draft")
	shows(t, u.text("main"), "草稿")
	u.follow(saveButton)
	if t.Logf("%d clicks", u.clicks); u.clicks > 6 {
		t.Errorf("withdrawing and refiling takes %d clicks", u.clicks)
	}
	shows(t, u.text(".person"), "李样例", "青霉素")
	shows(t, u.text("main"), "原发性高血压", "病历签名", "!开方签名")

	u.open(chartPath)
	shows(t, u.text(".person"), "王样例", "!青霉素")
	shows(t, u.text("main"), "录入有误", "!原发性高血压", "!氨氯地平")
	u.inspect("withdraw-chart")
	u.open("/correction/record/visit-note/" + string(note))
	shows(t, u.text("main"), "已经作废", "写错了人", "处方", "原发性高血压")
	u.inspect("withdraw-entry")

	// A supervisor, in English, withdraws another note and leaves the allergy to the doctor.
	c.Advance(time.Minute)
	note, err = c.write("")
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
