package dashboard_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/serviceregistry"
)

func (f *fixture) ratings() screen.Table {
	f.t.Helper()
	if err := f.count(f.county.Model); err != nil {
		f.t.Fatal(err)
	}
	return caretest.Show[screen.Table](f.county, supervisor, "dashboard.ratings", nil)
}

func TestRatingsComeFromTheTotalsOfFourMonths(t *testing.T) {
	f := setUp(t)
	now := f.Now()
	f.put("visit-survey", "unanswered", object{"at": now})
	f.put("visit-survey", "changed", object{"at": now, "done": now, "whole": "poor"})
	f.put("visit-survey", "october", object{"at": now.AddDate(0, -3, 0), "done": now, "whole": "fair", "wait": "poor"})
	f.put("visit-survey", "september", object{"at": now.AddDate(0, -4, 0), "done": now, "whole": "poor"})
	f.expect(f.ratings(), "East 3 2 1 0 1")
	f.put("visit-survey", "changed", object{"at": now, "done": now, "whole": "good", "clear": "poor"})
	table := f.ratings()
	f.expect(table, "East 3 2 0 1 1")
	if len(table.Rows) != 1 {
		t.Errorf("%d rows for one station", len(table.Rows))
	}
}

func TestSurveysAreCountedAgainAfterACheckpointWithoutThem(t *testing.T) {
	f := setUp(t)
	f.put("visit-survey", "a", object{"at": f.Now(), "done": f.Now(), "whole": "poor"})
	f.Settle()
	ratingsOnly := serviceregistry.DashboardAggregator(f.county.Model)
	ratingsOnly.Sources = dashboard.Sources{feedback.KindSurvey: dashboard.FromLatest(func(s *feedback.Survey) dashboard.Fact {
		return dashboard.Fact{Topic: dashboard.Rating, At: s.At}
	})}
	if err := ratingsOnly.CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	end := f.county.Model.Last()
	checkpoint := protocol.Ref{Kind: "dashboard-checkpoint", ID: "county"}
	f.county.Seed(checkpoint, "", object{"cursor": end, "indicators": end, "at": f.Now()})
	f.expect(f.ratings(), "East 1 1 1 0 0")
	f.expect(f.overview("", "").Details, "评价数 1")
}
