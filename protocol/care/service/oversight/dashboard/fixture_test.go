package dashboard_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/serviceregistry"
)

var (
	services   = serviceregistry.Services()
	supervisor = caretest.Staff("q01", care.Supervisor)
	scheduler  = caretest.Staff("s01", care.Scheduler)
	doctor     = caretest.Staff("v11", care.Doctor)
)

type object = map[string]any

// fixture is a county on 2030-01-07 with the station East, and West, which never sends anything.
type fixture struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
}

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, services...)
	f := &fixture{w, t, w.County(), w.Station("v01")}
	f.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "East", Site: "v01"})
	f.county.Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "West", Site: "v02"})
	for who, place := range map[care.Actor]care.ID{supervisor: "h01", scheduler: "h01", doctor: "v01"} {
		member := care.StaffMember{Name: "The " + string(who.Role), Roles: []care.Role{who.Role}, Organisation: place}
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &member)
	}
	w.Settle()
	return f
}

// put writes revisions of a record at the station.
func (f *fixture) put(kind protocol.Kind, id care.ID, revisions ...object) {
	for _, r := range revisions {
		f.station.Seed(protocol.Ref{Kind: kind, ID: id}, "p1", r)
	}
}

// count runs a new Aggregator, as a new leader would.
func (f *fixture) count(store protocol.Store) error {
	f.Settle()
	return serviceregistry.DashboardAggregator(store).CatchUp(f.t.Context())
}

func (f *fixture) overview(month string, site protocol.Site) dashboard.Overview {
	f.t.Helper()
	if err := f.count(f.county.Model); err != nil {
		f.t.Fatal(err)
	}
	return caretest.Show[dashboard.Overview](f.county, supervisor, "dashboard.overview", dashboard.Selection{Month: month, Site: site})
}

// expect looks for rows that begin with these cells.
func (f *fixture) expect(table screen.Table, rows ...string) {
	f.t.Helper()
	got := ""
	for _, row := range table.Rows {
		got += "\n"
		for _, c := range row.Cells {
			got += c.Text + " "
		}
	}
	for _, want := range rows {
		if !strings.Contains(got, "\n"+want+" ") {
			f.t.Errorf("no row %q in:%s", want, got)
		}
	}
}

// tasks counts a role's open tasks about a record.
func tasks(site *caretest.Site, role care.Role, about care.ID) (n int) {
	site.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Task](r, care.TasksByAbout.For(about))
		for _, task := range all {
			if task.Value.For == role && task.Value.State == "open" {
				n++
			}
		}
		return err
	})
	return n
}

// useEverything writes records of every source.
func (f *fixture) useEverything() {
	at := f.Now()
	after := func(minutes time.Duration) time.Time { return at.Add(minutes * time.Minute) }
	booking := func(state string, minutes time.Duration) object {
		return object{"at": at, "state": state, "changed": after(minutes)}
	}
	review := func(state string, minutes time.Duration) object {
		return object{"signed": at, "state": state, "at": after(minutes)}
	}
	f.put("triage", "a", object{"at": at})
	f.put("triage", "b", object{"at": at, "pending": object{"question": "fever"}})
	f.put("appointment", "a", booking("checked-in", 10), booking("called", 22), booking("seen", 30))
	for _, state := range []string{"booked", "no-show", "rescheduled"} {
		f.put("appointment", care.ID(state), booking(state, 0))
	}
	f.put("payment", "a", object{"at": at, "state": "paid"})
	for kind, outcome := range map[care.ID]string{"consult": "completed", "interpretation": "expired", "prescription": "referred"} {
		f.put("consult-case", kind, object{
			"at": at, "type": kind, "state": "closed", "outcome": outcome, "queued": at, "accepted": after(5),
		})
	}
	f.put("consult-case", "a", object{"at": at, "type": "teleconsult", "state": "queued", "queued": at})
	f.put("report-read", "a", object{"at": at})
	f.put("print", "a", object{"asked": at, "state": "failed"})
	f.put("advice-inquiry", "a", object{"at": at, "article": "salt"})
	f.put("service-request", "a", object{"at": at, "status": "completed", "collected": at, "changed": after(90)})
	f.put("service-request", "b", object{"at": at, "status": "cancelled", "category": "checkup"})
	f.put("lecture-score", "a", object{"at": at, "metric": "completion", "value": 100})
	f.put("lecture-score", "b", object{"at": at, "metric": "quiz"})
	for id, whole := range map[care.ID]string{"a": "good", "b": "good", "c": "fair", "d": ""} {
		f.put("visit-survey", id, object{"at": at, "whole": whole})
	}
	f.put("safety-matter", "a", object{"at": at, "sort": "complaint", "state": "done", "steps": []object{{"due": at, "done": after(1)}}})
	f.put("safety-matter", "b", object{"at": at, "sort": "adverse"})
	f.put("drug-review", "a", review("sent", 0), review("good", 4))
	f.put("drug-review", "b", review("sent", 0), review("returned", 8), review("sent", 9), review("good", 20))
	f.put("repair", "a", object{"opened": at, "state": "done", "due": after(240), "closed": after(90)})
}
