package correction

import (
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Releases up to 0.6 opened tasks for the doctors of older stations, about states that those stations ignored. Nobody
// needs them now. Counts, alarms and the access rule go by the indexes, which hold a task's stored state, so each site
// closes the tasks in writing: at its first chores, and when a station sends one late.

const (
	actDismiss protocol.ActionName = "correction.dismiss"

	obsoleteTaskPrefix = "old-release-" // of their IDs
)

var obsoleteReasons = []string{"old-release", "old-release-7", "old-release-0.4"}

func obsoleteTasksOnArrival(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	for _, w := range c.Writes {
		if w.Ref.Kind == care.KindTask && strings.HasPrefix(string(w.Ref.ID), obsoleteTaskPrefix) {
			return obsoleteTasks(r)
		}
	}
	return nil, nil
}

// obsoleteTasks lists the open ones: all of them in the county, and its own at a station.
func obsoleteTasks(r protocol.Reader) (out []care.Request, _ error) {
	for _, reason := range obsoleteReasons {
		match := []string{string(care.Doctor), reason, "open"}
		open, err := care.All(r, care.TaskKind, care.TasksByReason.Where(match...))
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // it is being built, and the chore comes again
		}
		if err != nil {
			return nil, err
		}
		for _, f := range open {
			if r.Site() != protocol.County && f.Value.Site != r.Site() {
				continue
			}
			q, err := request(actDismiss, f.Ref)
			if err != nil {
				return nil, err
			}
			out = append(out, q)
		}
	}
	return out, nil
}

func dismiss(d *care.Deed, in Target) error {
	if !strings.HasPrefix(string(in.ID), obsoleteTaskPrefix) {
		return nil
	}
	t, rec, err := care.Read(d, care.TaskKind, in.ID)
	if err != nil {
		return err
	}
	if t.State != "open" {
		return nil
	}
	t.State, t.Closed, t.By, t.Result = "done", d.Now(), d.Actor.ID, "not-needed" // no type is declared that could close it
	_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: rec.Ref}, &t)
	return err
}
