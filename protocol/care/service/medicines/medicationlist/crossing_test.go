package medicationlist_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/stationlevel"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func (s site) crossings() any { return caretest.Show[any](s.Site, s.doctor, "today.crossings", nil) }

func TestCrossingOpensOneTaskWithItsSides(t *testing.T) {
	var c *clinic
	var slip string
	var handout care.ID
	var doses int
	course := func(s site) {
		s.do("taking.note", form{"person": "p1", "name": "布洛芬", "dose": 200, "often": "qd", "days": 3})
	}
	// A dose has the prescription service's form. The week's outage in cmd/sandbox/episode gives one through its page.
	dose := func(outcome string, verified bool) {
		c.Advance(time.Minute)
		doses++
		rx := all[chart.Prescription](c.home, chart.KindPrescription, "p1")[0].Ref.ID
		c.home.Seed(protocol.Ref{Kind: medicationadministration.KindDose, ID: care.ID(strings.Repeat("d", doses))}, "p1", &medicationadministration.Administration{
			Person: "p1", Prescription: rx, Name: "布洛芬片", Outcome: outcome, Started: c.Now(), At: c.Now(), By: "vd01",
			Verified: verified,
		})
	}
	steps := map[string]func(){
		"approve":       func() { slip = c.prescribe(c.home.note("腰痛", "无"), "ibuprofen", 200, "续方") },
		"hand":          func() { handout = c.handOut(slip) },
		"return":        func() { c.takeBack(handout) },
		"dose":          func() { dose("given", false) },
		"verified-dose": func() { dose("given", true) },
		"omit":          func() { dose("omitted", false) },
		"stop":          func() { c.county.stop() },
		"allergy":       func() { c.county.note("药疹", "布洛芬过敏（喉头水肿）") },
		"warfarin":      func() { c.county.outside("华法林", 3) },
		"home-allergy":  func() { c.home.allergy("布洛芬") },
		"county-course": func() { course(c.county) },
		"home-5":        func() { c.home.outside("络活喜", 5) },
		"other-5":       func() { c.other.outside("络活喜", 5) },
		"other-2.5":     func() { c.other.outside("络活喜", 2.5) },
		"keep":          func() { c.home.press("以此为准") },
		"visit":         func() { c.home.note("感冒", "无") },
		"sync":          func() { c.Settle() },
		"behind":        func() { c.county.Seed(stationlevel.Ref("v01"), "", &stationlevel.Record{}) },
		"hour":          func() { c.Advance(time.Hour) },
		"week":          func() { c.Advance(8 * day); c.county.StateReason(c.county.doctor, "p1") },
	}
	const inUse, unlisted = "approve hand sync ", "!王样例"
	for story, want := range map[string]string{ // the task, and phrases of the list
		inUse + "approve stop hand hour":              "dispute 停用 干咳 发药 以此为准 县中心 区医生 138****8000",
		inUse + "approve stop hand week":              "given 干咳 发药",
		inUse + "approve allergy stop hand hour":      "dispute 干咳 喉头水肿",
		inUse + "approve allergy stop hand week":      "given 干咳 喉头水肿",
		inUse + "approve allergy stop hand sync keep": "alert",
		inUse + "approve hand sync stop return hour":  "none " + unlisted,
		inUse + "stop dose":                           "given 干咳 注射或输液",
		inUse + "stop dose dose week sync visit":      "given 干咳 注射或输液",
		inUse + "stop omit week":                      "none",
		inUse + "dose sync stop":                      "none",
		inUse + "allergy sync":                        "alert " + unlisted,
		inUse + "allergy dose":                        "alert 喉头水肿 注射或输液",
		"approve allergy hand":                        "alert 喉头水肿 发药",
		inUse + "allergy sync verified-dose":          "alert " + unlisted,
		inUse + "behind allergy sync verified-dose":   "alert 喉头水肿 注射或输液",
		inUse + "allergy dose hour":                   "alert 喉头水肿 注射或输液",
		inUse + "allergy dose week":                   "given 喉头水肿 注射或输液",
		"approve allergy hand hour":                   "alert 喉头水肿 发药",
		"approve hand allergy hour":                   "alert 喉头水肿 发药",
		"approve allergy hand hour sync warfarin":     "alert 喉头水肿 华法林",
		"approve allergy hand week":                   "given 喉头水肿",
		"approve allergy hand return week":            "none",
		"approve hand week allergy":                   "none",
		"approve warfarin hand hour":                  "alert 华法林 布洛芬",
		"approve warfarin hand week":                  "given 华法林 布洛芬",
		"home-allergy county-course week":             "given 记录过敏 登记外院用药",
		"home-5 other-2.5 hour":                       "dispute 半片",
		"home-5 other-5 hour":                         "none",
	} {
		t.Run(story, func(t *testing.T) {
			c = newClinic(t)
			c.county.Seed(chart.MedicineKind.Ref("ibuprofen"), "", &chart.Medicine{
				Generic: "布洛芬片", Strength: "200mg", Form: "01", Unit: "mg", Piece: "片", Pack: 28, Fen: 520, Often: "qd",
				Each: "200", Usual: "200", Ingredients: []string{"ibuprofen"}, Routes: []string{"1"}, Keys: pinyin.Index("布洛芬片"),
			})
			for step := range strings.FieldsSeq("sync " + story + " sync") {
				steps[step]()
			}
			phrases := strings.Fields(want)
			if got := cmp.Or(c.home.tasks(), "medicine-none!"); got != "medicine-"+phrases[0]+"!" {
				t.Errorf("got %s, want %s", got, phrases[0])
			}
			shows(t, c.home.crossings(), phrases[1:]...)
		})
	}
}

// crossedStop has the county stop a medicine with reminders, while the station halves it.
func crossedStop(t *testing.T) *clinic {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	c.home.remind()
	c.home.adjust(2.5)
	c.county.stop()
	c.Settle()
	return c
}

func (c *clinic) remindersTomorrow() int {
	c.Advance(day)
	c.Chores()
	other := func(n care.Found[care.Notice]) bool { return !strings.HasPrefix(n.Value.Reason, "dose-") }
	return len(slices.DeleteFunc(all[care.Notice](c.home, care.KindNotice, "p1"), other))
}

func TestDisputedStopSendsNoReminder(t *testing.T) {
	c := crossedStop(t)
	if n := c.remindersTomorrow(); n != 0 {
		t.Errorf("%d reminders", n)
	}
	shows(t, caretest.Show[any](c.home.Site, patient, "taking.mine", nil), "请先问村医", "!半片", "!都吃了")
	c.home.press("以此为准")
	if n := c.remindersTomorrow(); n != 1 {
		t.Errorf("%d reminders after it was kept", n)
	}
}

func TestReportedDeathPausesRemindersUntilTheDoctorRejectsIt(t *testing.T) {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	c.home.remind()
	c.Settle()
	report := identity.IncomingUpdate{Patient: identity.PatientKey{Person: "p1"}, Facts: identity.HospitalFacts{Dead: true}}
	c.county.Do(care.Machine("hospital"), identity.ReceiveHospitalUpdate, report)
	c.Settle()
	if n := c.remindersTomorrow(); n != 0 {
		t.Errorf("%d reminders while the report is undecided", n)
	}
	update := all[identity.HospitalUpdate](c.home, identity.KindHospitalUpdate, "p1")[0].Ref.ID
	c.home.do("identity.close-hospital-update", form{"person": "p1", "update": update})
	if n := c.remindersTomorrow(); n != 1 {
		t.Errorf("%d reminders after it was rejected", n)
	}
}

func TestEqualRenewalsGiveOneEntryAndReminder(t *testing.T) {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	c.home.remind()
	c.Settle()
	c.home.outside("络活喜", 5)
	c.other.outside("络活喜", 5)
	c.expect(0, "")
	if rows, n := len(c.home.page().Now.Rows), c.remindersTomorrow(); rows != 1 || n != 1 {
		t.Errorf("%d rows and %d reminders", rows, n)
	}
	own := fmt.Sprintf("%+v", caretest.Show[any](c.home.Site, patient, "taking.mine", nil))
	if strings.Count(own, "/taking/one/") != 1 {
		t.Errorf("the resident sees %s", own)
	}
}

func TestCrossingKeepsItsRowWhenSidesAreWithheld(t *testing.T) {
	c := crossedStop(t)
	c.Advance(2 * day) // the county doctor's reason has expired
	shows(t, c.county.crossings(), "用药医嘱不一致", "!氨氯地平", "!干咳")
	shows(t, c.other.crossings(), "!用药医嘱不一致")

	c = newClinic(t)
	c.home.outside("利培酮", 1)
	c.county.outside("利培酮", 2)
	c.Settle()
	shows(t, c.home.crossings(), "用药医嘱不一致", "!利培酮", "!以此为准")
}

func TestCrossingsInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		for _, channel := range []care.Channel{care.Desk, care.Portal} {
			c := crossedStop(t)
			c.Advance(time.Hour)
			c.home.Cut()
			names := strings.Fields("王样例 女 区医生 卫生站 苯磺酸氨氯地平片 干咳 高血压 半片")
			sites := pagetest.Sites{Services: serviceregistry.Services(), Station: c.home.Site, County: c.county.Site, Now: c.Now, Names: names}
			doctor := map[care.Channel]care.Actor{care.Desk: c.home.doctor, care.Portal: c.county.doctor}[channel]
			b := sites.Serve(t, first, pagetest.On(channel, lang), doctor)
			b.Open("/")
			b.Check("crossing-home", "联网后核对", "after reconnecting")
			b.Press(`main a[href="/conflict"]`)
			b.Check("crossings", "138****8000", "138****8000")
			b.Press(`main [action="/do/today.take"] button`)
			b.Press(`main [action="/do/identity.reveal"] button`)
			b.Check("crossing-taken", "13800138000", "13800138000")
			b.Fill("why", "干咳")
			b.Press(`main [action="/do/taking.decide"]:has([name="why"]) button`)
			b.Check("crossing-decided", "没有需要核对的事项", "Nothing to check")
		}
	}
}
