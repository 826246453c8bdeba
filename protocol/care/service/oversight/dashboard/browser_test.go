package dashboard_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

type browser struct{ *pagetest.Browser }

func (f *fixture) serve(first webtest.Tab, d pagetest.Display, who care.Actor) *browser {
	sites := pagetest.Sites{
		Services: services, Station: f.station, County: f.county, Now: f.Now, Blobs: &photos,
		Names: []string{"等的时间太长"}, // a complaint's title is recorded text
	}
	return &browser{sites.Serve(f.t, first, d, who)}
}

func (b *browser) do(action string) {
	b.T.Helper()
	b.Press("[action='/do/" + action + "'] .primary")
}

func TestDashboardInABrowser(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), setUp(t)
	f.useEverything()
	f.overview("", "")
	b := f.serve(first, pagetest.On(care.Portal, screen.Chinese), supervisor)
	b.Open("/dashboard")
	b.Check("dashboard", "1 个站点当月无数据", "")
	if text := b.Text(); strings.Count(text, "当月最后记录") != 1 || strings.Contains(text, "图文") || !b.Has("details table") {
		t.Errorf("a repeated column, or an unfolded table, in %s", text)
	}
	b.Press("[name=lang]")
	b.Lang = screen.English
	b.Fill("site", "v01")
	b.Press(".dashboard-filters button")
	b.Check("dashboard", "", "64.3%")
	f.ordinaryVisits()
	f.overview("", "")
	b.Press("main [href^='/dashboard/doctors']")
	b.Check("doctors", "", "50.0%")
	b.Press("main [href*='visit-steroid']")
	b.Check("visits", "", "Records 2")
	b.Open("/dashboard?site=v01")
	b.Press("main [href^='/dashboard/findings']")
	b.Fill("title", "<b>Long waits")
	b.do("dashboard.assign")
	b.Check("findings", "", "Choose who")
	b.Fill("owner", "v11")
	b.do("dashboard.assign")
	b.Check("finding", "", "<b>Long waits")
	b.Fill("result", "We open earlier")
	b.do("dashboard.resolve")
	if text := b.Text(); !strings.Contains(text, "Resolved") || !strings.Contains(text, "East") {
		t.Error(text)
	}
}
