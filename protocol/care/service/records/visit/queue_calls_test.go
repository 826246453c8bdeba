package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
)

func (c *queueTeam) board() string { return c.get(care.Desk, care.Actor{}, "/visit/board") }

func TestAPatientIsCalledBackForAResultInBrowser(t *testing.T) {
	c := &queueTeam{clinic: orderClinic(t).addLaboratory()}
	c.do(labNurse, "visit.check-in", "person=p1")
	note := string(c.saved("person=p1" + bloodCount))
	shows(t, c.get(care.Desk, doctor, "/"), "候诊号", "!叫回诊室")
	c.enterResult(labNurse, "item.hgb.value=120&note="+note, "")
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: c.clinic}
	d.sitAt(c.clinic, care.Desk, doctor)
	d.open("/")
	d.follow(`[name=lang]`)
	shows(t, d.text("#patients"), "Female", "!女")
	d.inspect("queue-result-en")
	d.follow(`#patients [action="/do/visit.call"] button`)
	d.until(`location.pathname === '/visit/note/` + note + `'`)
	shows(t, c.board(), "请 1 号到 1 号诊室")
	shows(t, c.home(), "结果已出", "!接诊中")

	c.do(labNurse, "visit.check-in", "person=p1") // reports back at the reception
	c.do(doctor, "visit.call", "person=p1&back=true")
	shows(t, c.home(), "!接诊中", "!候诊中")
}

func TestTheBoardShowsEachRoomsCallAndNoAlarm(t *testing.T) {
	c := newQueueTeam(t)
	c.do(doctor, "visit.call", "person=p1&room=1")
	c.do(c.second, "visit.call", "person=p2&room=2")
	c.do(doctor, "visit.call", "person=p3&room=1")
	c.do(queueNurse, "exam.enter", "person=p2&technique=counted&systolic=220/130")
	shows(t, c.board(), "!请 1 号", "请 2 号", "请 3 号", "!alarm-feed", "!紧急呼叫")
	c.do(doctor, "visit.release", "person=p3&state=passed")
	shows(t, c.board(), "!请 1 号", "请 2 号", "!请 3 号")
}

func TestANoteKeepsAnEarlierCriticalReading(t *testing.T) {
	c := newQueueTeam(t)
	for _, pressure := range []string{"200/122", "170/90", "168/82"} {
		c.do(queueNurse, "exam.enter", "person=p2&technique=counted&systolic="+pressure)
	}
	at := c.Now().In(care.Zone).Format("15:04")
	shows(t, c.get(care.Desk, doctor, "/visit/new/p2"), "今日 "+at+" 青石村卫生站手工录入：血压 200/122", "血压 168/82", "!血压 170/90")
}

func TestWritingTheNoteTakesTheReadingsAlarmInBrowser(t *testing.T) {
	c := newQueueTeam(t)
	openWith := func(site *caretest.Site, taker care.ID) {
		site.Look(func(r protocol.Reader) error {
			tasks, err := care.TaskType{Reason: vitalsigns.TaskAlarm, For: care.Roles(care.Doctor)}.List(r, "v01")
			if len(tasks) != 1 || tasks[0].Value.TakenBy != taker {
				t.Errorf("want one open alarm taken by %q: %+v", taker, tasks)
			}
			return err
		})
	}
	c.do(queueNurse, "visit.check-in", "person=p2")
	c.do(queueNurse, "exam.enter", "person=p2&technique=counted&systolic=220/130")
	c.do(doctor, "visit.call-next", "")
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: c.clinic}
	d.sitAt(c.clinic, care.Desk, doctor)
	d.open("/visit/new/p2")
	d.untilText("#live", "认领危急值警报")
	d.inspect("queue-alarm")
	openWith(c.station, "") // the patient may not come
	d.typeIn("#f-complaint", "x")
	d.until(`!document.querySelector('[data-claim=alarm]')`)
	openWith(c.station, doctor.ID)
}

func TestTheDayBeginsAtMidnight(t *testing.T) {
	c := newQueueTeam(t)
	y, m, d := c.Now().In(care.Zone).Date()
	c.At(time.Date(y, m, d+1, 7, 0, 0, 0, care.Zone))
	c.do(queueNurse, "visit.check-in", "person=p2")
	c.do(queueNurse, "exam.enter", "person=p2&technique=counted&systolic=138/82")
	shows(t, c.get(care.Desk, doctor, "/visit/new/p2"), "今日 07:00 青石村卫生站手工录入：血压 138/82")
	c.do(doctor, "record.write", "person=p2&complaint=头晕&diagnosis=高血压"+queueNote)
	c.do(doctor, "visit.call", "person=p2&back=true")
	shows(t, c.home(), "甘一例", "!接诊中")
}

func TestANoteNamesTheTimeAndSourceOfEachReading(t *testing.T) {
	c := newQueueTeam(t)
	y, m, d := c.Now().In(care.Zone).Date()
	c.At(time.Date(y, m, d+1, 7, 0, 0, 0, care.Zone))
	c.do(queueNurse, "exam.enter", "person=p2&technique=told&systolic=138/82")
	c.Advance(time.Hour)
	c.do(queueNurse, "exam.enter", "person=p2&technique=counted&pulse=72")
	shows(t, c.get(care.Desk, doctor, "/visit/new/p2"),
		"今日 07:00 居民自测后告知：血压 138/82", "；08:00 青石村卫生站手工录入：脉搏 72")
}
