package care

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"xiangyi/protocol"
)

// TaskRule says how long the reason for a task holds. The engine evaluates it within each action that writes one of its
// kinds, offline too, and again in the county when that Change or the task arrives.
type TaskRule struct {
	// Reads lists the kinds that can end the reason. A write concerns the open tasks of its subject, and those about its ID.
	Reads []protocol.Kind
	// About gives further IDs whose tasks a write concerns, for tasks without a Person. It may be nil.
	About func(r protocol.Reader, written protocol.Ref) ([]ID, error)
	// Result is empty while the reason holds, and then the task's result. ErrNotFound or a refusal means that this site
	// lacks a record, and leaves the task open. Its scans also find what the running action has created.
	Result func(r protocol.Reader, id ID, t Task) (string, error)
	// EndsAlarms lets Result close an alarm too. It must then show that the danger is gone, not only the work.
	EndsAlarms bool
}

// CloseTaskAction is the name under which the county closes a task by its type's rule.
const CloseTaskAction protocol.ActionName = "engine.close-task"

// taskRules closes the tasks of all declared types: by TaskType.OpenWhile, and when their record is withdrawn.
type taskRules struct {
	types   TaskTypes
	readers map[protocol.Kind][]TaskRule
}

func newTaskRules(types TaskTypes) *taskRules {
	rules := &taskRules{types: types, readers: map[protocol.Kind][]TaskRule{}}
	for _, reason := range slices.Sorted(maps.Keys(types)) {
		rule := types[reason].OpenWhile
		for _, kind := range rule.Reads {
			rules.readers[kind] = append(rules.readers[kind], rule)
		}
	}
	return rules
}

// derivation has the tasks themselves as its sources.
func (rules *taskRules) derivation() Derivation {
	v := Derivation{
		Kind:      KindTask,
		Inputs:    slices.AppendSeq([]protocol.Kind{KindResident}, maps.Keys(rules.readers)), // see exceptOfNewResident
		Immediate: true,
		Action:    Action{Name: CloseTaskAction, Title: "办结待办事项", Purpose: ForOperations, Lane: protocol.Clinical},
		Reconcile: rules.close,
		tasks:     rules,
	}
	v.bindAction()
	return v
}

// closeTasksReaction belongs to the engine, so that no service can be left without it.
var closeTasksReaction = Reaction{
	Name:   string(CloseTaskAction),
	Place:  InCounty,
	Unread: true,
	Do: func(r protocol.Reader, c protocol.Change) ([]Request, error) {
		e := reactingEngine(r)
		if e == nil {
			return nil, errors.New("task rules need a reader from Engine.Linked")
		}
		c.Writes = exceptOfNewResident(c.Site, c.Writes)
		return e.taskCloser.react(r, c)
	},
}

// exceptOfNewResident leaves out the records that the county creates together with their resident, as an import does for
// each row. No earlier task follows them. A station's records can arrive after their tasks.
func exceptOfNewResident(site protocol.Site, writes []protocol.Write) []protocol.Write {
	at := slices.IndexFunc(writes, func(w protocol.Write) bool { return w.Ref.Kind == KindResident && len(w.Parents) == 0 })
	if at < 0 || site != protocol.County {
		return writes
	}
	return slices.DeleteFunc(slices.Clone(writes), func(w protocol.Write) bool {
		return w.Subject == writes[at].Ref.ID && len(w.Parents) == 0 && w.Ref.Kind != KindTask
	})
}

// concerned lists the open tasks whose reason a write may have ended.
func (rules *taskRules) concerned(r protocol.Reader, w *protocol.Write) (out []reconcileInput, _ error) {
	var tasks []Found[Task]
	if w.Ref.Kind == KindTask {
		t, err := ReadOrNone(r, TaskKind, w.Ref.ID)
		if err != nil {
			return nil, err
		}
		tasks = append(tasks, Found[Task]{Record: protocol.Record{Ref: w.Ref}, Value: t})
	}
	queries, err := rules.queries(r, w)
	if err != nil {
		return nil, err
	}
	for _, q := range queries {
		found, err := All(r, TaskKind, q)
		if err != nil {
			return nil, err
		}
		tasks = append(tasks, found...)
	}
	for _, f := range tasks {
		if _, declared := rules.types.Declared(f.Value.Reason); declared && f.Value.State == "open" {
			out = append(out, reconcileInput{Person: f.Value.Person, Source: f.Ref.ID})
		}
	}
	slices.SortFunc(out, func(a, b reconcileInput) int { return cmp.Compare(a.Source, b.Source) })
	return out, nil
}

func (rules *taskRules) queries(r protocol.Reader, w *protocol.Write) (out []protocol.Query, _ error) {
	ref, about := w.Ref, []ID(nil)
	if withdrawn, ok := RetractedRef(ref); ok {
		ref, about = withdrawn, []ID{withdrawn.ID}
	}
	for _, rule := range rules.readers[ref.Kind] {
		about = appendNew(about, ref.ID)
		if rule.About == nil {
			continue
		}
		more, err := rule.About(r, ref)
		if err != nil && !lacksRecord(err) {
			return nil, err
		}
		about = append(about, more...)
	}
	for _, id := range about {
		out = append(out, TasksByAbout.For(id))
	}
	if about != nil && w.Subject != "" {
		out = append(out, TasksByPerson.Where(string(w.Subject), "open"))
	}
	return out, nil
}

func lacksRecord(err error) bool { return errors.Is(err, protocol.ErrNotFound) || IsRefusal(err) }

func (rules *taskRules) close(d *Deed, id ID) error {
	t, rec, err := Read(d, TaskKind, id)
	if err != nil {
		return err
	}
	result, err := rules.result(d, d.engine.retractable, &Found[Task]{Record: rec, Value: t})
	if err != nil {
		return err
	}
	if result == "" {
		return nil
	}
	t.ByRule = true
	return t.close(d, id, result)
}

// result is empty for a task that stays as it is. A conflicted one waits for its merge, which may keep a person's result.
func (rules *taskRules) result(r protocol.Reader, hidden map[protocol.Kind]*Retractable, f *Found[Task]) (string, error) {
	t := f.Value
	tt, declared := rules.types.Declared(t.Reason)
	if !declared || t.State != "open" || f.Conflicted() {
		return "", nil
	}
	alarm := t.IsAlarm() || tt.grade(t) == GradeAlarm
	if alarm && !tt.OpenWhile.EndsAlarms {
		return "", nil
	}
	endsWithRecord := !alarm && !t.Now && !tt.OutlivesWithdrawal
	if endsWithRecord && r.Site() == protocol.County { // a station may not know that the record was acted on
		withdrawn, err := hidden[t.About.Kind].hides(r, t.About, true)
		if err != nil {
			return "", err
		}
		if withdrawn {
			return "entered-in-error", nil
		}
	}
	if tt.OpenWhile.Result == nil {
		return "", nil
	}
	result, err := tt.OpenWhile.Result(r, f.Ref.ID, t)
	if lacksRecord(err) {
		return "", nil
	}
	return result, err
}

// OutlivedTasks lists the open tasks whose reason is gone by this site's records. There are none once the sites have
// synced. It reads every open task, and is meant for tests and simulators.
func OutlivedTasks(r protocol.Reader, roster []Service) (out []Found[Task], _ error) {
	hidden, rules := hiddenKinds(roster), newTaskRules(TaskTypesOf(roster))
	for _, role := range rules.types.addressees() {
		open, err := All(r, TaskKind, OpenTasksOf(role, ""))
		if err != nil {
			return nil, err
		}
		for i := range open {
			result, err := rules.result(r, hidden, &open[i])
			if err != nil {
				return nil, fmt.Errorf("task type %s: %w", open[i].Value.Reason, err)
			}
			if result != "" {
				out = append(out, open[i])
			}
		}
	}
	return out, nil
}

func (types TaskTypes) addressees() (roles []Role) {
	for _, tt := range types {
		roles = append(roles, tt.For...)
	}
	slices.Sort(roles)
	return slices.Compact(roles)
}

// RuleOfAbout is the rule of a type whose tasks follow the one record that they are about.
func RuleOfAbout[T any](c Collection[T], result func(id ID, t Task, about *T) string) TaskRule {
	kind := c.declared.kind.Kind
	return TaskRule{Reads: []protocol.Kind{kind}, Result: func(r protocol.Reader, id ID, t Task) (string, error) {
		if t.About.Kind != kind {
			return "", nil
		}
		about, _, err := Read(r, c, t.About.ID)
		if err != nil {
			return "", err
		}
		return result(id, t, &about), nil
	}}
}

// ReviewTask evaluates a task's rule now. It is for a reason that ends with time, or by records that do not name the task.
func ReviewTask(d *Deed, id ID) error { return d.engine.taskCloser.Reconcile(d, id) }

// RosterOf gives the services of the engine that r belongs to, as for a TaskRule. It is nil for a bare store.
func RosterOf(r protocol.Reader) []Service {
	if s := scopeOf(r); s.engine != nil {
		return s.engine.roster
	}
	return nil
}

// endsByRule reports whether the engine will close a task, after what the action has written so far.
func (d *Deed) endsByRule(f *Found[Task]) (bool, error) {
	if d.engine == nil {
		return false, nil
	}
	result, err := d.engine.taskCloser.tasks.result(d, d.engine.retractable, f)
	return result != "", err
}
