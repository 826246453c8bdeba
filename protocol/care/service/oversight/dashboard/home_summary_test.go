package dashboard_test

import (
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestSupervisorsHomeAgreesWithTheDashboard(t *testing.T) {
	f := setUp(t)
	f.useEverything()
	summary := func() staffhome.Summary {
		return caretest.Show[*staffhome.Page](f.county, supervisor, "today.waiting", nil).Summaries[0]
	}
	if s := summary(); s.Caveat == "" || s.Items[0].Value != "" {
		t.Errorf("before anything was counted: %+v", s)
	}
	charts := f.overview("", "").Charts
	figures := map[string]parts.KeyFigure{}
	for _, item := range summary().Items {
		figures[item.Label] = item
	}
	for _, chart := range charts {
		if got := figures[chart.Label].Value; got != chart.Value {
			t.Errorf("%s is %q at home and %q on the dashboard", chart.Label, got, chart.Value)
		}
	}
	if silent := figures["当月无数据的站点"]; silent.Value != "1" || !silent.Alert {
		t.Errorf("the silent station: %+v", silent)
	}
}
