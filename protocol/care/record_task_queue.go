package care

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
)

// How long a taken task stays off the colleagues' lists.
const (
	takenFor       = 24 * time.Hour
	urgentTakenFor = RingAgainAfter
)

// Waiting reports whether a task is on the viewer's own list: they took it, or it is addressed to them and no colleague
// is seeing to it. A village doctor keeps sight of the station's urgent tasks, whoever took them.
func (in *TaskInbox) Waiting(t Task) (bool, error) {
	if t.TakenBy == in.who.ID {
		return true, nil
	}
	addressed, err := in.Addressed(t)
	if err != nil {
		return false, err
	}
	if !addressed || t.TakenBy == "" || t.Now && in.who.Role == Doctor {
		return addressed, nil
	}
	held := in.r.Now().Sub(t.Taken)
	if held > takenFor || t.Now && held > urgentTakenFor || t.AlarmAt(in.r.Now()).Again {
		return true, nil
	}
	taker, err := ReadOrNone(in.r, StaffKind, t.TakenBy)
	return taker.Suspended, err
}

// Open yields the open tasks that the viewer may take: every urgent one first, then the others, oldest first.
func (in *TaskInbox) Open() iter.Seq2[Found[Task], error] {
	return func(yield func(Found[Task], error) bool) {
		for _, q := range in.queries() {
			for f, err := range Each(in.r, TaskKind, q) {
				if err != nil {
					yield(f, err)
					return
				}
				if f.Value.Now != (q.Index == TasksByNow.Index) || !in.MayTake(f.Value) {
					continue
				}
				f.Value, err = in.types.MigrateTake(in.r, f.Value)
				if !yield(f, err) || err != nil {
					return
				}
			}
		}
	}
}

func (in *TaskInbox) queries() []protocol.Query {
	urgent := func(role Role) protocol.Query {
		return TasksByNow.Where(string(role), "true", "open")
	}
	role := in.who.Role
	switch {
	case role == Cashier && in.r.Site() != protocol.County:
		return []protocol.Query{urgent(role), OpenTasksOf(role, ""), OpenTasksOf(Doctor, in.station)}
	case role == CountyDoctor, role == Nurse:
		return []protocol.Query{urgent(role), urgent(Doctor), OpenTasksOf(role, "")}
	case role != Doctor || in.r.Site() != protocol.County:
		return []protocol.Query{urgent(role), OpenTasksOf(role, "")}
	case in.station == "":
		return []protocol.Query{urgent(role), OpenTasksOf(role, protocol.County)}
	}
	return []protocol.Query{urgent(role), OpenTasksOf(role, in.station), OpenTasksOf(role, protocol.County)}
}

// Sort puts alarms first, then other urgent tasks, call-backs, routine work by its deadline, and the rest by age.
func (types TaskTypes) Sort(tasks []Found[Task]) {
	slices.SortStableFunc(tasks, func(a, b Found[Task]) int {
		return cmp.Or(
			cmp.Compare(types.rank(a.Value), types.rank(b.Value)),
			cmp.Or(types.Due(a.Value), a.Value.Opened).Compare(cmp.Or(types.Due(b.Value), b.Value.Opened)),
		)
	})
}

func (types TaskTypes) rank(t Task) int {
	switch grade := types.Grade(t); {
	case grade == GradeAlarm:
		return 0
	case grade == GradeCallBack:
		return 3
	case t.Reason == DescribesRedFlag:
		return 1
	case t.Now:
		return 2
	case !types.Due(t).IsZero():
		return 4
	}
	return 5
}

// Overdue reports whether a task's deadline has passed.
func (types TaskTypes) Overdue(t Task, now time.Time) bool {
	due := types.Due(t)
	return !due.IsZero() && now.After(due)
}
