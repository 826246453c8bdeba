package privacy

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// needAttendingOrTaker admits to protected records whoever attends a person, or has taken a task that opens their chart.
// An untaken task is a whole role's, and a reported danger sign is handled without the chart.
func needAttendingOrTaker(d *care.Deed, roster []care.Service, person care.ID) error {
	attends, err := care.LooksAfter(d, roster, d.Actor, person)
	if err != nil {
		return err
	}
	if attends {
		return nil
	}
	visitor, err := care.OnlyVisitorOf(d, d.Actor, person)
	if err != nil {
		return err
	}
	if visitor {
		return notAttending(person)
	}
	tasks, err := chartTasks(d, person)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(tasks, func(t care.Task) bool { return t.TakenBy == d.Actor.ID }) {
		return nil
	}
	if len(tasks) > 0 {
		return protocol.Refuse("not-attending", "请先在首页认领这位居民的待办事项，再打开受特别保护的资料").Offer("/")
	}
	return notAttending(person)
}

func notAttending(person care.ID) error {
	return protocol.Refuse("not-attending", "这类资料只给正在看这位居民的医生打开。情况紧急，请用“紧急查阅”").
		Offer("/identity/emergency?person=" + string(person))
}

// chartTasks lists the open tasks that open a person's chart to the actor.
func chartTasks(d *care.Deed, person care.ID) (out []care.Task, _ error) {
	q := care.TasksByPerson.Where(string(person), "open")
	open, err := care.All(d, care.TaskKind, q)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // it is being built
	}
	if err != nil {
		return nil, err
	}
	station, err := care.StationOf(d, d.Actor.ID)
	if err != nil {
		return nil, err
	}
	types := care.TaskTypesOf(d.Roster())
	for i := range open {
		t := open[i].Value
		addressed := t.For == d.Actor.Role && !t.ForOtherStation(station)
		opens := addressed && types.Of(t).OpensChart || types.OpensChartToTaker(t, d.Actor)
		if opens && !t.IsAlarm() {
			out = append(out, t)
		}
	}
	return out, nil
}
