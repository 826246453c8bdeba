package conflict_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/conflict"
)

func TestAForkOpensOneTaskForTheSecurityOfficer(t *testing.T) {
	roster := []care.Service{{Name: "store", Title: "存储"}} // stands in for a station's store
	for _, name := range []protocol.ActionName{"store.started", "store.journal-ended", "store.copy-seen"} {
		action := care.Action{Name: name, Roles: []care.Role{care.System}, Purpose: care.ForOperations}
		roster[0].Actions = append(roster[0].Actions, care.Do(action, func(*care.Deed, struct{}) error { return nil }))
	}
	w := caretest.New(t, append(roster, conflict.Service(roster))...)
	a := w.Station("v01")
	say := func(action protocol.ActionName) (paths []string) {
		a.Do(care.Machine("store"), action, struct{}{})
		w.Settle()
		w.County().Look(func(r protocol.Reader) error {
			q := care.TasksBySite.Where(string(care.Security), "v01", "open")
			tasks, err := caretest.Collect[care.Task](r, q)
			for _, task := range tasks {
				paths = append(paths, task.Value.Path)
			}
			return err
		})
		return paths
	}
	if open := say("store.started"); len(open) != 0 {
		t.Fatalf("a clean start opened %v", open)
	}
	officer := care.Actor{ID: "e01", Role: care.Security}
	for _, action := range []protocol.ActionName{"store.journal-ended", "store.copy-seen"} {
		say(action)
		open := say(action)
		if len(open) != 1 {
			t.Fatalf("%s twice: tasks %v, want one", action, open)
		}
		id := care.ID(strings.TrimPrefix(open[0], "/conflict/"))
		page := caretest.Show[conflict.OnePage](w.County(), officer, "conflict.one", map[string]any{"id": id})
		if page.Done || page.Words == "" || page.Site == "" {
			t.Errorf("the task's page: %+v", page)
		}
		w.County().Refused("not-your-task", doctor, "conflict.decide", conflict.Decision{Task: id, Reason: "不是我的事"})
		w.County().Do(officer, "conflict.decide", conflict.Decision{Task: id, Reason: "运维人员还原过"})
		if open := say("store.started"); len(open) != 0 {
			t.Fatalf("still open: %v", open)
		}
	}
	a.Look(func(r protocol.Reader) error {
		q := care.TasksBySite.Where(string(care.Doctor), "v01", "open")
		tasks, err := care.All(r, care.TaskKind, q)
		if len(tasks) != 1 {
			t.Errorf("the station has %d tasks for its doctor, want one", len(tasks))
		}
		return err
	})
	say("store.copy-seen")
	w.County().Look(func(r protocol.Reader) error {
		sites, err := conflict.UncheckedForks(r)
		if len(sites) != 1 || sites[0] != "v01" {
			t.Errorf("unchecked forks: %v", sites)
		}
		return err
	})
}
