package printing

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// reminderPeriod is how long a resident is reminded of paper that they left without.
const reminderPeriod = 3 * 24 * time.Hour

// unprinted lists the paper that was asked for at this kiosk and given up, until the same kind is printed for the person.
func unprinted(r protocol.Reader, person care.ID) (out []care.ToDo, err error) {
	var theirs []Job
	for _, s := range []State{Failed, InDoubt, Printed} {
		if s == Printed && len(theirs) == 0 {
			break
		}
		match, since := []string{string(r.Site()), string(s)}, r.Now().Add(-reminderPeriod)
		found, err := care.All(r, JobKind, JobsByState.Where(match...).Since(since))
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			if f.Value.Person == person {
				theirs = append(theirs, f.Value)
			}
		}
	}
	for _, j := range theirs {
		givenUp := j.State == InDoubt || j.Why == TooLate
		replaces := func(o Job) bool { return o.State == Printed && o.Cause == j.Cause && o.Asked.After(j.Asked) }
		if j.Asker == "" || !givenUp || slices.ContainsFunc(theirs, replaces) {
			continue
		}
		path := Path(j.About)
		if j.State == Failed && j.About.Kind == "print" { // a report's copy, whose own page asks for the next one
			path = "/report/print/" + string(j.About.ID)
		}
		out = append(out, care.ToDo{Label: "上次没打完，可以重新打印", Subject: j.called(), Icon: "printer", Path: path})
	}
	return out, nil
}
