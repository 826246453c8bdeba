package vitalsigns_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestASharedAlarmIsWorkedOffInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	doctor := care.Actor{ID: "d-tian", Role: care.Doctor, Method: care.ByPassword}
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w, station, services, tasks := vitalsigns.SharedAlarmScene(t)
		sites := pagetest.Sites{
			Services: services,
			Station:  station,
			County:   w.County(),
			Now:      w.Now,
			Names:    []string{"石大妹"},
		}
		b := sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		b.Open(tasks(1)[0].Value.Path)
		b.Fill("q", "sdm")
		b.Press(`main form[action="/seek"] button`)
		b.Check("held-late", "这台仪器的其他危急读数", "Other critical readings of this device")
		b.Await(`document.querySelector('[name=person]').checked = true`)
		b.Await(`!document.querySelector('form[action="/do/exam.assign"]').checkValidity()`) // the time is not preselected
		b.Await(`document.querySelector('[name=useArrivalTime][value=true]').checked = true`)
		b.Press(`form[action="/do/exam.assign"] button`)
		b.Await(`location.pathname.startsWith("/exam/reading/")`)
		b.Open(tasks(1)[0].Value.Path)
		b.Await(`document.querySelector('main details').open = true`)
		b.Check("held-discard", "连同上面列出的 1 条危急读数", "With the critical readings listed above (1)")
		b.Fill("reason", "室温")
		b.Press(`button[name=listed]`)
		tasks(0)
	}
}
