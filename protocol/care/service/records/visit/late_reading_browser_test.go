package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestALateReadingAndChestPainInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newQueueTeam(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(),
			Station:  c.station,
			County:   c.County(),
			Now:      c.Now,
			Names:    []string{"甘一例", "乐二样", "石医生", "青石村卫生站"},
		}
		atKiosk := func(person care.ID) (care.Actor, care.ID) {
			c.Advance(time.Minute)
			who := caretest.Resident(person)
			who.Terminal = "kiosk-1"
			return who, c.station.Do(who, "exam.start", vitalsigns.Start{Person: person, What: observation.Pressure}).About.ID
		}
		measure := func() care.ID {
			c.seq++
			return c.station.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
				Device: "bp-k", Terminal: "kiosk-1", Seq: c.seq,
				Readings: []vitalsigns.Reading{
					{Code: "8480-6", Value: "205", Unit: "mm[Hg]"}, {Code: "8462-4", Value: "125", Unit: "mm[Hg]"},
				},
			}).About.ID
		}
		atKiosk("p3")
		patient, session := atKiosk("p2")

		b := sites.Serve(t, tab, pagetest.On(care.Kiosk, lang), patient)
		b.Open("/exam/wait/" + string(session))
		held := measure()
		b.Await(`!!document.querySelector('#live .notice.bad')`)
		b.Check("late-reading-kiosk", "收到一个危险的读数", "A dangerous reading came")
		c.Advance(time.Second)
		b.Await(`!!document.querySelector('[name=reading][value="` + string(measure()) + `"]')`)
		b.Press(`[action="/do/exam.confirm"] button`)
		b.Await(`!!document.querySelector('[action="/do/exam.report-chest-pain"]')`)
		b.Check("chest-pain-offered", "胸口痛或胸口闷", "My chest hurts or feels tight")
		b.Press(`[action="/do/exam.report-chest-pain"] button`)
		b.Await(`!!document.querySelector('.emergency[data-flag=RF02]')`)
		b.Check("chest-pain-aid", "可能是心脏急症", "120")

		b = sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		b.Open("/exam/unassigned/" + string(held))
		b.Check("late-reading-desk", "最后按“开始测量”的人", "Last to start measuring")
		b.Press(`form[action="/do/exam.assign"] button`)
		b.Await(`location.pathname.startsWith("/exam/reading/")`)
	}
}
