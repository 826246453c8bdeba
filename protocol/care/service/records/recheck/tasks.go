package recheck

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
)

// Only the patient's home station opens a recheck's task, or the county if there is none. It therefore works offline.

const (
	actUpdateTasks protocol.ActionName = "recheck.update-tasks"
	actNoteScan    protocol.ActionName = "recheck.note-scan"
)

// The chore looks this many days back. The county scans every village's rechecks, so it looks less far.
const (
	stationDays      = 90
	countyDays       = 3
	countyHourlyDays = 30
)

// scanCursor has the day on which the county last found no task missing.
const scanCursor care.ID = "recheck-scan"

// scanFrom is the first day at which the chore looks; zero is all of them. To find what fell due during an outage of any
// length, a station looks at all once an hour, and the county goes back to its last scan.
func scanFrom(r protocol.Reader) (time.Time, error) {
	today := care.Today(r)
	hourly := r.Now().Minute() < 2 // chores run about once a minute
	switch inCounty := r.Site() == protocol.County; {
	case !inCounty && hourly:
		return time.Time{}, nil
	case !inCounty:
		return today.AddDate(0, 0, -stationDays), nil
	case !hourly:
		return today.AddDate(0, 0, -countyDays), nil
	}
	last, err := care.ReadOrNone(r, care.CursorKind, scanCursor)
	if usual := today.AddDate(0, 0, -countyHourlyDays); last.At.After(usual) {
		return usual, err
	}
	return last.At, err
}

// scanNoted asks to move the county's cursor, if a scan that found no task missing began there.
func scanNoted(r protocol.Reader, from time.Time) []care.Request {
	if r.Site() != protocol.County || !from.Before(care.Today(r).AddDate(0, 0, -countyHourlyDays)) {
		return nil
	}
	return []care.Request{{Actor: care.Machine("recheck"), Name: actNoteScan}}
}

func noteScan(d *care.Deed, _ struct{}) error {
	return care.Put(d, care.CursorKind, scanCursor, &care.Progress{Follower: string(scanCursor), At: care.Today(d)})
}

var dueTask = care.TaskType{
	Reason:      "recheck-due",
	Label:       "复查到期",
	For:         care.Clinicians,
	Paths:       []string{personPath + "{person}"},
	OpensChart:  true,
	FollowsMove: true,
	OpenWhile:   care.TaskRule{Reads: inputs, Result: dueResult},
}

// dueResult waits until the summary no longer lists the recheck. Another station may lack the chart.
func dueResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County && r.Site() != t.Site {
		return "", nil
	}
	if _, err := r.Heads(t.About); err != nil {
		return "", err
	}
	s, err := chart.SummaryOf(r, t.Person, summary.Recheck)
	if err != nil {
		return "", err
	}
	if isListed(&s, t.About.ID) {
		return "", nil
	}
	return "ended", nil
}

func isListed(s *summary.Summary, recheck care.ID) bool {
	return slices.ContainsFunc(s.Rechecks, func(e summary.Entry) bool { return e.ID == recheck })
}

func taskID(statement care.ID) care.ID {
	return "recheck-" + statement
}

// fallenDue finds the rechecks whose day has come, and that have no task yet.
func fallenDue(r protocol.Reader) ([]care.Request, error) {
	from, err := scanFrom(r)
	if err != nil {
		return nil, err
	}
	active := chart.StatementsByUntil.Where(string(summary.Recheck), string(summary.Active))
	ids, err := care.IDs(r, active.Since(from).Before(care.Today(r).AddDate(0, 0, 1)))
	if err != nil {
		return nil, err
	}
	var people []care.ID
	for _, id := range ids {
		there, err := care.Exists(r, care.TaskKind.Ref(taskID(id)))
		if err != nil {
			return nil, err
		}
		if there {
			continue
		}
		s, _, err := care.Read(r, chart.StatementKind, id)
		if err != nil {
			return nil, err
		}
		people = append(people, s.Person)
	}
	due, err := requests(r, people)
	if err != nil {
		return nil, err
	}
	if len(ids) > 0 && len(due) == 0 {
		return scanNoted(r, from), nil
	}
	return due, nil
}

// inputs are the kinds whose writes can end a recheck, bring it back or move its task.
var inputs = []protocol.Kind{
	care.KindStatement, chart.KindVisitNote, "report", care.KindRetraction, care.KindResident, care.KindMoveOut,
	care.KindSame,
}

func changed(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	var people []care.ID
	for _, w := range c.Writes {
		if w.Subject != "" && slices.Contains(inputs, w.Ref.Kind) {
			people = append(people, w.Subject)
		}
	}
	return requests(r, people)
}

func requests(r protocol.Reader, people []care.ID) (out []care.Request, _ error) {
	sorting.Sort(people)
	for _, person := range slices.Compact(people) {
		tasks, err := staleTasks(r, person)
		if err != nil {
			return nil, err
		}
		if len(tasks) == 0 {
			continue
		}
		input, err := protocol.Encode(&care.AboutPerson{Person: person})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("recheck"), Name: actUpdateTasks, Input: input})
	}
	return out, nil
}

func updateTasks(d *care.Deed, in care.AboutPerson) error {
	tasks, err := staleTasks(d, in.Person)
	if err != nil {
		return err
	}
	for _, t := range tasks {
		if err := care.Put(d, care.TaskKind, taskID(t.About.ID), &t); err != nil {
			return err
		}
	}
	return nil
}

// staleTasks gives the tasks that this site must write. A recheck that ended before its day gets a closed one, by which
// the chore knows to pass it over.
func staleTasks(r protocol.Reader, person care.ID) (out []care.Task, _ error) {
	due, err := dueHere(r, person)
	if len(due) == 0 {
		return nil, err
	}
	s, err := chart.SummaryOf(r, person, summary.Recheck)
	if err != nil {
		return nil, err
	}
	for _, f := range due {
		t := care.Task{
			Reason: dueTask.Reason,
			For:    care.Doctor,
			Site:   r.Site(),
			About:  f.Ref,
			Person: f.Value.Person,
			Words:  "复查已到期，请联系居民",
			Path:   personPath + string(f.Value.Person),
			Opened: r.Now(),
			Due:    f.Value.Due().Add(endOfDay),
			State:  "open",
		}
		if r.Site() == protocol.County {
			t.For = care.CountyDoctor
			if t.Staff, err = countyAuthor(r, &f.Value); err != nil {
				return nil, err
			}
		}
		stored, err := care.ReadOrNone(r, care.TaskKind, taskID(f.Ref.ID))
		if err != nil {
			return nil, err
		}
		if stored.State == "open" {
			continue
		}
		if !isListed(&s, f.Ref.ID) {
			t.State, t.Closed, t.Result = "done", r.Now(), "ended"
		}
		if t.State != stored.State {
			out = append(out, t)
		}
	}
	return out, nil
}

// countyAuthor is empty for a recheck that a village doctor planned, whose task then goes to all county doctors.
func countyAuthor(r protocol.Reader, recheck *summary.Statement) (care.ID, error) {
	author, err := care.ReadOrNone(r, care.StaffKind, recheck.By)
	if err != nil {
		return "", err
	}
	if !slices.Contains(author.Roles, care.CountyDoctor) {
		return "", nil
	}
	return recheck.By, nil
}

// dueHere lists the rechecks, ended or not, whose day has come, if this site looks after the person.
func dueHere(r protocol.Reader, person care.ID) ([]care.Found[summary.Statement], error) {
	main, err := care.Main(r, person)
	if err != nil {
		return nil, err
	}
	who, err := care.ReadOrNone(r, care.ResidentKind, main)
	if err != nil {
		return nil, err
	}
	if who.Name == "" || cmp.Or(who.Home, protocol.County) != r.Site() {
		return nil, nil
	}
	all, err := care.RecordsOf(r, chart.StatementKind, person)
	return slices.DeleteFunc(slices.Clone(all), func(f care.Found[summary.Statement]) bool {
		return f.Value.Fact != summary.Recheck || !f.Value.Holds() || f.Value.Due().After(r.Now())
	}), err
}
