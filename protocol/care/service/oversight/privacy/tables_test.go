package privacy_test

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/serviceregistry"
)

func TestAProgramWithOtherRightsThanApprovedAlarms(t *testing.T) {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	v01, over := w.Station("v01"), errors.New("over")
	begin := func(as []care.Service) {
		clerk := care.Clerk{Engine: v01.Engine, Store: v01.Model, Roster: as, Pause: func(context.Context) error { return over }, Log: slog.New(slog.DiscardHandler)}
		if err := clerk.Run(t.Context()); !errors.Is(err, over) {
			t.Fatal(err)
		}
		w.Settle()
	}
	alarms := func() int {
		rows := caretest.Show[privacy.TablesPage](w.County(), guard, "privacy.tables-page", nil).Table.Rows
		n := 0
		for _, r := range rows {
			if len(r.Cells[5].Buttons) > 0 {
				n++
			}
		}
		return n
	}
	begin(services)
	begin(services)
	if n := alarms(); n != 1 {
		t.Errorf("%d alarms at the first start, want 1", n)
	}
	w.County().Do(guard, "privacy.approve-tables", privacy.Digest{Digest: care.AccessDigest(services)})
	w.Settle()
	begin(services)
	if n := alarms(); n != 0 {
		t.Errorf("%d alarms after the approval", n)
	}
	altered := slices.Clone(services)
	altered[0].Actions = slices.Clone(altered[0].Actions)
	altered[0].Actions[0].Roles = append(slices.Clone(altered[0].Actions[0].Roles), care.Visitor)
	begin(altered)
	if n := alarms(); n != 1 {
		t.Errorf("one more role for one action, and %d alarms", n)
	}
	v01.Refused("role", protocol.Actor{ID: "x", Role: care.Operator, Assurance: 2}, "privacy.tables", privacy.Digest{})
}

func TestBaselineClearsOnlyAlarmsAboutTheFoundingTables(t *testing.T) {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	start := func(s *caretest.Site, as []care.Service) {
		s.Do(care.Machine("privacy"), "privacy.tables", privacy.Digest{Digest: care.AccessDigest(as)})
	}
	expect := func(alarms int) {
		t.Helper()
		w.Settle()
		rows := caretest.Show[privacy.TablesPage](w.County(), guard, "privacy.tables-page", nil).Table.Rows
		if len(rows) != alarms+1 || alarms > 0 && len(rows[0].Cells[5].Buttons) == 0 {
			t.Errorf("want %d alarms and the baseline, got %+v", alarms, rows)
		}
	}
	offline := w.Station("v01")
	offline.Cut()
	start(offline, services)
	start(w.County(), services)
	w.County().Run(privacy.Baseline(services))
	offline.Restore()
	expect(0)

	start(offline, services[1:])
	w.County().Run(privacy.Baseline(services[1:]))
	expect(1)
}

func TestOneRowNamesAChecksumsProgramAndSites(t *testing.T) {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	start := func(s *caretest.Site, as []care.Service) {
		s.Do(care.Machine("privacy"), "privacy.tables", privacy.Digest{Digest: care.AccessDigest(as)})
		w.Settle()
	}
	start(w.Station("v01"), services)
	start(w.County(), services)
	v03 := w.Station("v03")
	w.Settle()
	start(v03, services) // the county's task stands for it
	start(w.Station("v02"), services[1:])
	var got []string
	for _, row := range caretest.Show[privacy.TablesPage](w.County(), guard, "privacy.tables-page", nil).Table.Rows {
		got = append(got, row.Cells[1].Note+"|"+row.Cells[2].Text+"|"+row.Cells[2].Note)
	}
	slices.Sort(got)
	if want := []string{"其他程序的权限表||v02", "本节点当前程序的权限表|县中心|v01"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAnUpgradeShowsItsReleaseAndWhatChanged(t *testing.T) {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	start := func(roster []care.Service, release string) privacy.TablesPage {
		county := w.County()
		engine, err := care.NewEngine(county.Model, care.InCounty, nil, roster)
		if err != nil {
			t.Fatal(err)
		}
		county.Engine = engine
		for _, s := range roster {
			if s.Start != nil {
				county.Run(s.Start(roster, protocol.County, release)...)
			}
		}
		return caretest.Show[privacy.TablesPage](county, guard, "privacy.tables-page", nil)
	}
	if page := start(services, "0.8.0"); page.Changes == nil || len(page.Changes.Rows) > 0 {
		t.Errorf("without an earlier approval the changes are %+v", page.Changes)
	}
	w.County().Do(guard, "privacy.approve-tables", privacy.Digest{Digest: care.AccessDigest(services)})
	if page := start(services, "0.8.0"); page.Changes != nil {
		t.Errorf("an approved program has the changes %+v", page.Changes)
	}

	altered := slices.Clone(services)
	at := slices.IndexFunc(altered, func(s care.Service) bool { return s.Name == "dossier" })
	actions := slices.Clone(altered[at].Actions)
	actions[0].Roles = []care.Role{care.Doctor}
	actions[1].Name = "dossier.revoke"
	altered[at].Actions = actions
	page := start(altered, "0.9.0")
	var got []string
	for _, row := range page.Table.Rows {
		got = append(got, row.Cells[4].Text)
	}
	for _, row := range page.Changes.Rows {
		got = append(got, row.Cells[0].Text+" "+row.Cells[2].Text)
	}
	want := []string{"0.9.0", "0.8.0", "dossier.add 内容有改动", "dossier.end 已取消的权限项", "dossier.revoke 新增的权限项"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
