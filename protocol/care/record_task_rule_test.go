package care_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestTaskRulesSkipOnlyWhatTheCountyCreatesWithItsResident(t *testing.T) {
	for _, c := range []struct {
		name                         string
		atStation, registered, opens bool
		wantInAction, wantAfterwards bool
	}{
		{name: "a new resident in the county"},
		{name: "a known resident", registered: true, wantInAction: true, wantAfterwards: true},
		{name: "a new resident with a task", opens: true, wantInAction: true},
		{name: "a new resident at a station", atStation: true, wantInAction: true, wantAfterwards: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			searched := false
			w := caretest.New(t, rowService(c.opens, func() { searched = true }))
			site := w.County()
			if c.atStation {
				site = w.Station("v01")
			}
			if c.registered {
				site.Seed(care.ResidentKind.Ref("p1"), "p1", &care.Person{Name: "王样例"})
			}
			site.Do(care.Machine("import"), "people.add-row", nil)
			if searched != c.wantInAction {
				t.Errorf("the action searched for tasks: %t", searched)
			}
			searched = false
			w.Settle()
			if searched != c.wantAfterwards {
				t.Errorf("the county then searched for tasks: %t", searched)
			}
			site.Look(func(r protocol.Reader) error {
				task, err := care.ReadOrNone(r, care.TaskKind, "t1")
				if c.opens && task.Result != "filed" {
					t.Errorf("the task is %q with the result %q", task.State, task.Result)
				}
				return err
			})
		})
	}
}

// rowService writes a resident with a row, which ends their tasks. It calls searched when it looks for those.
func rowService(opensTask bool, searched func()) care.Service {
	tt := care.TaskType{Reason: "row", Label: "核实", For: care.Roles(care.Operator), Paths: []string{care.AnyPage}}
	tt.OpenWhile = care.TaskRule{
		Reads:  []protocol.Kind{"row"},
		About:  func(protocol.Reader, protocol.Ref) ([]care.ID, error) { searched(); return nil, nil },
		Result: func(protocol.Reader, care.ID, care.Task) (string, error) { return "filed", nil },
	}
	add := care.Action{Name: "people.add-row", Roles: care.Roles(care.System), Purpose: care.ForCare, Lane: protocol.Clinical}
	s := caretest.People("row")
	s.Contributes = []care.Contribution{tt}
	s.Actions = []care.Action{care.Do(add, func(d *care.Deed, _ struct{}) error {
		for _, kind := range []protocol.Kind{care.KindResident, "row"} {
			draft := protocol.Draft{Ref: protocol.Ref{Kind: kind, ID: "p1"}, Subject: "p1", Value: protocol.Value(`{"name":"王示例"}`)}
			if _, err := d.Put(draft); err != nil {
				return err
			}
		}
		if !opensTask {
			return nil
		}
		return tt.Open(d, "t1", care.Task{Site: d.Site(), Person: "p1", About: care.ResidentKind.Ref("p1"), Words: "请核实"})
	})}
	return s
}
