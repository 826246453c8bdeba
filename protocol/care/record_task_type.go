package care

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
)

// TaskGrade is how a task asks for attention.
type TaskGrade uint8

// The grades, in rising order.
const (
	GradeRoutine  TaskGrade = iota
	GradeCallBack           // stands above routine work, and does not ring
	GradeAlarm              // rings until a doctor takes it; see Task.AlarmAt
)

// String is the grade's name in tasks.txt.
func (g TaskGrade) String() string { return [...]string{"routine", "call-back", "alarm"}[g] }

// TaskType is the Contribution that declares the tasks of one reason. tasks.txt is the reviewed list.
type TaskType struct {
	Reason string   // "fleet-*" stands for every reason that begins with "fleet-"
	Label  string   // zh-CN; it names no person and no condition
	For    []Role   // who may be the addressee; the first is the default
	Paths  []string // the Page.Path of each page on which such a task is done

	// ListPath is a page that lists these tasks. On the home page, routine ones then share one row, which leads there.
	ListPath string

	Grade  TaskGrade            // the highest of its tasks
	Lower  func(Task) TaskGrade // grades single tasks; nil: all have Grade
	Within time.Duration        // from opening to the deadline, unless the task has its own; zero: none

	OpensChart    bool // while open, it counts as a care relationship between its role and Task.Person
	FollowsMove   bool // a village doctor's task goes to the person's new station
	ClosesAtDeath bool // unless it is urgent

	// Sides tells what each site did, and so puts a task on the list of crossings. It gives none for a task that did not
	// arise from work done apart. A crossing with Task.Now is dangerous: it is listed first, and escalates.
	Sides func(l *Look, id ID, t Task) ([]CrossingSide, error)

	// A type declares at least one of the next four, which say what ends its tasks.

	// OpenWhile lets the engine close a task when the records show that its reason is gone.
	OpenWhile TaskRule
	// ClosedBy lists the actions that may call DecideTask, because the task's result is the only record of their work.
	ClosedBy []protocol.ActionName
	// Outcomes (zh-CN) are the decisions that end urgent work which leaves no other record, such as a telephone call. Each
	// states a finding and what was done. The addressee picks one, or writes another.
	Outcomes []string
	// ClosedByHand is for routine work that leaves no record. Its row has the button 标记办结. A single task of
	// such a type that is urgent gets CallBackOutcomes instead.
	ClosedByHand bool

	// OutlivesWithdrawal keeps a routine task open when its record is entered in error.
	OutlivesWithdrawal bool
	// ClosedByUrgentReferral offers such an alarm on the referral form. Signing an urgent letter closes those ticked.
	ClosedByUrgentReferral bool
}

// TaskTypeList contributes several types.
type TaskTypeList []TaskType

// TaskCloser is the Contribution that adds a service's action to the ClosedBy of types that the kit or another service
// declares, such as AlarmTask.
type TaskCloser struct {
	Action  protocol.ActionName
	Reasons []string
}

func (TaskType) IsContribution()     {}
func (TaskTypeList) IsContribution() {}
func (TaskCloser) IsContribution()   {}

// Open writes a task of this type unless id was used before. A village doctor's task is scoped to its station.
func (tt TaskType) Open(d *Deed, id ID, t Task, scopes ...protocol.Scope) error {
	t.Reason, t.For = tt.Reason, cmp.Or(t.For, tt.For[0])
	if len(tt.Paths) == 1 && !strings.Contains(tt.Paths[0], "{") {
		t.Path = cmp.Or(t.Path, tt.Paths[0])
	}
	if err := tt.Covers(t); err != nil {
		return err
	}
	if tt.grade(t) == GradeAlarm {
		t.Now = true
		d.Hurry()
	}
	if scope := protocol.SiteScope(t.Site); t.forStation() && !slices.Contains(scopes, scope) {
		scopes = append(slices.Clip(scopes), scope)
	}
	return t.Open(d, id, scopes...)
}

// List gives the open tasks of this type, oldest first. An empty site means every site.
func (tt TaskType) List(r protocol.Reader, site protocol.Site) (out []Found[Task], err error) {
	for _, role := range tt.For {
		q := OpenTasksOf(role, site)
		if site == "" {
			ofType := TasksByReason.Where(string(role), tt.Reason, "open")
			if q, err = IndexedOr(r, ofType, q); err != nil {
				return nil, err
			}
		}
		found, err := All(r, TaskKind, q)
		if err != nil {
			return nil, err
		}
		out = append(out, slices.DeleteFunc(found, func(f Found[Task]) bool { return f.Value.Reason != tt.Reason })...)
	}
	slices.SortStableFunc(out, func(a, b Found[Task]) int { return a.Value.Opened.Compare(b.Value.Opened) })
	return out, nil
}

// OpenTasksOf asks for the open tasks of a role, oldest first. An empty site means every site.
func OpenTasksOf(role Role, site protocol.Site) protocol.Query {
	if site == "" {
		return TasksByFor.Where(string(role), "open")
	}
	return TasksBySite.Where(string(role), string(site), "open")
}

// Covers returns an error if the type does not declare a task's addressee or page.
func (tt TaskType) Covers(t Task) error {
	if !allowed(tt.For, t.For) {
		return fmt.Errorf("task type %s: undeclared addressee %s", tt.Reason, t.For)
	}
	if t.Path == "" && len(tt.Paths) == 0 {
		return nil
	}
	if !slices.ContainsFunc(tt.Paths, func(p string) bool { return p == AnyPage || (&Page{Path: p}).Matches(t.Path) }) {
		return fmt.Errorf("task type %s: undeclared page", tt.Reason)
	}
	return nil
}

func (tt TaskType) grade(t Task) TaskGrade {
	if tt.Lower == nil {
		return tt.Grade
	}
	return min(tt.Grade, tt.Lower(t))
}

// AlarmIfUrgent is the TaskType.Lower of a type whose other tasks are routine.
func AlarmIfUrgent(t Task) TaskGrade {
	if t.Now {
		return GradeAlarm
	}
	return GradeRoutine
}

// TaskTypes holds declared types by reason.
type TaskTypes map[string]TaskType

// TaskTypesOf collects the types of the kit and of a roster.
func TaskTypesOf(roster []Service) TaskTypes {
	types := TaskTypes{}
	for _, tt := range declaredTaskTypes(roster) {
		types[tt.Reason] = tt
	}
	for _, closer := range Contributions[TaskCloser](roster) {
		for _, reason := range closer.Reasons {
			if tt, declared := types[reason]; declared {
				tt.ClosedBy = append(slices.Clip(tt.ClosedBy), closer.Action)
				types[reason] = tt
			}
		}
	}
	for _, c := range Contributions[Commitments](roster) {
		for _, reason := range c.Tasks {
			tt := types.Of(Task{Reason: reason})
			tt.ClosesAtDeath = true
			types[reason] = tt
		}
	}
	return types
}

func contributedTaskTypes(roster []Service) []TaskType {
	listed := slices.Concat(Contributions[TaskTypeList](roster)...)
	return slices.Concat(Contributions[TaskType](roster), listed)
}

func declaredTaskTypes(roster []Service) []TaskType {
	return append(kitTaskTypes(), contributedTaskTypes(roster)...)
}

// Declared finds the type of a reason.
func (types TaskTypes) Declared(reason string) (TaskType, bool) {
	if tt, declared := types[reason]; declared {
		return tt, true
	}
	family, _, _ := strings.Cut(reason, "-")
	tt, declared := types[family+"-*"]
	return tt, declared
}

// Of is the type of a task. A reason that no service declares gets one under which its addressee can finish it.
func (types TaskTypes) Of(t Task) TaskType {
	if tt, declared := types.Declared(t.Reason); declared {
		return tt
	}
	tt := TaskType{Reason: t.Reason, Label: "其他事项", For: []Role{t.For}, OpensChart: true, FollowsMove: true}
	if t.IsAlarm() {
		tt.Grade = GradeAlarm
	}
	tt.ClosedByHand = !t.IsAlarm()
	return tt
}

// Grade is the grade of a task.
func (types TaskTypes) Grade(t Task) TaskGrade { return types.Of(t).grade(t) }

// Due is the deadline of a task, or zero. An urgent task is due at once, so its type gives it none.
func (types TaskTypes) Due(t Task) time.Time {
	if within := types.Of(t).Within; t.Due.IsZero() && within > 0 && !t.Now {
		return t.Opened.Add(within)
	}
	return t.Due
}
