package vitalsigns_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestReadingsAreSearchedInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	doctor := care.Actor{ID: "d-tian", Role: care.Doctor, Method: care.ByPassword}
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w, station, services, measure := vitalsigns.ListScene(t)
		sites := pagetest.Sites{Services: services, Station: station, County: w.County(), Now: w.Now, Names: []string{"石大妹"}}
		b := sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		measure("190")
		b.Open("/exam")
		b.Await(`(q => (q.focus(), q.value = "sdm 131", true))(document.querySelector('.list [name=q]'))`)
		measure("131")
		b.Await(`document.querySelectorAll('.list tbody tr').length == 2 && document.activeElement.value == "sdm 131"`)
		b.Press(`.list-filters button`)
		b.Await(`document.querySelectorAll('.list tbody tr').length == 1`)
		b.Check("readings", "190/80", "190/80") // the alarm is not filtered
	}
}
