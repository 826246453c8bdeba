package serviceregistry_test

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

const tasksFile = "../tasks.txt"

func taskTable(types care.TaskTypes) string {
	const line = "%-22s %-15s %-6s %-5s %-7s %-6s %-21s %-32s %s  # %s\n"
	either := func(is bool, yes, no string) string { return map[bool]string{true: yes, false: no}[is] }
	text := "# Task types, as the services declare them. See docs/reference/alarms.md#tasks.\n" +
		fmt.Sprintf(line, "# reason", "grade", "within", "chart", "move", "death", "closer", "for", "pages", "label")
	for _, reason := range slices.Sorted(maps.Keys(types)) {
		tt := types[reason]
		text += fmt.Sprintf(line, reason,
			tt.Grade.String()+either(tt.Lower != nil, "-or-less", ""),
			either(tt.Within > 0, fmt.Sprintf("%gh", tt.Within.Hours()), "-"),
			either(tt.OpensChart, "opens", "-"),
			either(tt.FollowsMove, "follows", "stays"),
			either(tt.ClosesAtDeath, "closes", "stays"),
			closersOf(tt),
			commas(tt.For), cmp.Or(strings.Join(tt.Paths, ","), "-"), tt.Label)
	}
	return text
}

// closersOf names what a type declares to end its tasks.
func closersOf(tt care.TaskType) string {
	var closers []string
	for closer, declared := range map[string]bool{
		"rule":    tt.OpenWhile.Result != nil,
		"action":  tt.ClosedBy != nil,
		"outcome": tt.Outcomes != nil,
		"button":  tt.ClosedByHand,
	} {
		if declared {
			closers = append(closers, closer)
		}
	}
	slices.Sort(closers)
	return cmp.Or(strings.Join(closers, ","), "-")
}

func TestEveryTaskTypeSaysWhatEndsIt(t *testing.T) {
	for reason, tt := range care.TaskTypesOf(serviceregistry.Services()) {
		if closersOf(tt) == "-" {
			t.Errorf("task type %s: want OpenWhile, ClosedBy, Outcomes or ClosedByHand", reason)
		}
	}
}

func TestTaskTable(t *testing.T) {
	want := taskTable(care.TaskTypesOf(serviceregistry.Services()))
	if *update {
		writeTables(t, "", map[string]string{tasksFile: want})
	}
	got, err := os.ReadFile(tasksFile)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Error("tasks.txt differs from the declarations: run go test ./protocol/care/serviceregistry -run Table -update")
	}
}

func TestWrongTaskTypeStopsTheProgram(t *testing.T) {
	services := serviceregistry.Services()
	for want, spoil := range map[string]func(*care.TaskType){
		"<nil>":                            func(*care.TaskType) {},
		"rebook twice":                     func(tt *care.TaskType) { tt.Reason = "rebook" },
		"want reason, label and addressee": func(tt *care.TaskType) { tt.For = nil },
		"want a page":                      func(tt *care.TaskType) { tt.Paths = nil },
		"/exam/raeding/{id}":               func(tt *care.TaskType) { tt.Paths = []string{"/exam/raeding/{id}"} },
		"/exam/reading/all":                func(tt *care.TaskType) { tt.Paths = []string{"/exam/reading/all"} },
		"no page for finance":              func(tt *care.TaskType) { tt.For = append(tt.For, care.Finance) },
		"no action exam.atend":             func(tt *care.TaskType) { tt.ClosedBy = []protocol.ActionName{"exam.atend"} },
		"needs Reads":                      func(tt *care.TaskType) { tt.OpenWhile.Result = care.TaskTypesOf(services)["referral"].OpenWhile.Result },
		"not ClosedByHand":                 func(tt *care.TaskType) { tt.Grade, tt.ClosedByHand = care.GradeCallBack, true },
	} {
		tt := care.TaskType{Reason: "probe", Label: "试", For: []care.Role{care.Doctor}, Paths: []string{"/exam/reading/{id}"}}
		spoil(&tt)
		all := append(slices.Clip(services), care.Service{Name: "probe", Contributes: []care.Contribution{tt}})
		err := care.Check(all)
		if err == nil {
			err = care.CheckReferences(all)
		}
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestCaretestRefusesAnUndeclaredTask(t *testing.T) {
	services := serviceregistry.Services()
	for want, task := range map[string]care.Task{
		"<nil>":                {Reason: "rebook", For: care.Scheduler, Path: "/appointment/displaced"},
		"declares the reason":  {Reason: "re-book", For: care.Scheduler, Path: "/appointment/displaced"},
		"undeclared addressee": {Reason: "rebook", For: care.Finance, Path: "/appointment/displaced"},
		"undeclared page":      {Reason: "rebook", For: care.Scheduler, Path: "/dossier"},
		"may not open":         {Reason: "ending", For: care.Finance, Path: "/exam/reading/1"},
	} {
		if err := caretest.CheckTask(services, task); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
