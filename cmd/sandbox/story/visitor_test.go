package story

import (
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/outsider"
)

// TestAReleasedStationObeysTheCorrectionOfAnOutsideChange has a released station enter a visitor's number and a proxy
// offline. Her own station, released too, keeps her as she was until her doctor accepts a detail in the portal.
func TestAReleasedStationObeysTheCorrectionOfAnOutsideChange(t *testing.T) {
	ctx, s := withReleasedStations(t)
	noError(t, Stage{s}.Cut(ctx))
	_, err := visitOffline(ctx, s)
	noError(t, err)
	proxy := s.cards[neighbour].Number
	noError(t, s.desks(ctx, func(visited, home *outsider.Browser) error {
		_, err := visited.Press(ctx, s.visitorChart()+"/helper", "/do/identity.entrust", map[string]string{
			"number": proxy, "relation": "99", "errands": "results", "lasts": "year", "basis": "spoken",
		})
		noError(t, err)
		awaitText(ctx, t, visited, s.visitorChart(), "邻居或朋友")
		noError(t, Stage{s}.Restore(ctx))
		awaitText(ctx, t, home, "/", "尚未生效")
		noError(t, s.visitorIs(ctx, home, visitorPhone, visitorOldAddress))
		noError(t, s.visitorSignsIn(ctx))

		noError(t, s.enter(ctx, s.doctor, "doctor2"))
		awaitText(ctx, t, s.doctor, "/identity/changes", "监护人或代办人")
		noError(t, s.sendVisitorsCalcium(ctx))
		noError(t, opensCriticalResult(ctx, home))
		awaitText(ctx, t, visited, "/", "危急值")
		chart, err := home.Open(ctx, s.visitorChart())
		noError(t, err)
		if strings.Contains(chart.Text, "邻居或朋友") || strings.Contains(chart.Text, "两处登记的资料有出入") {
			t.Errorf("the released home station shows the proxy or a conflict: %s", chart.Text)
		}
		noError(t, acceptLastDetail(ctx, s.doctor))
		return s.visitorIs(ctx, home, visitorPhone, visitorAddress)
	}))
}
