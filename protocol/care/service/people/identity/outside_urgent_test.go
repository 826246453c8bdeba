package identity

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestUrgentTasksReachBothStationsUntilTheDecision(t *testing.T) {
	w, v01, v02, id := atHome(t)
	raise := func(name care.ID, site protocol.Site) {
		task := care.Task{For: care.Doctor, Site: site, Person: id, State: "open", Now: true}
		w.County().Seed(care.TaskKind.Ref(name), id, &task)
		w.Settle()
	}
	raise("before", "v01")
	registered(v02, byNumber(otherNumber, ""))
	w.Settle()
	raise("meanwhile", "v01")
	raise("at-the-visit", "v02")
	decideAt(v01, doctor, id)
	w.Settle()
	raise("after", "v01")
	for name, want := range map[care.ID]int{"before": 2, "meanwhile": 2, "at-the-visit": 2, "after": 1} {
		if got := readAt[care.Task](v01, care.TaskKind.Ref(name)).Stations(); len(got) != want {
			t.Errorf("the task %q is for %v", name, got)
		}
		runAs(t, v01, doctor, func(d *care.Deed) error { return care.DecideTask(d, name, "done") })
	}
}
