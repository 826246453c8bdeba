package caretest

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// StaffPage finds the page that a channel serves at an address, and its view. As in a host, a word beats a parameter.
func StaffPage(roster []care.Service, channel care.Channel, path string) (page care.Page, view care.View) {
	for _, s := range roster {
		for _, p := range s.Pages {
			closer := page.Path == "" || strings.Count(p.Path, "{") < strings.Count(page.Path, "{")
			if !closer || !p.Channels.Has(channel) || !p.Matches(path) {
				continue
			}
			if i := slices.IndexFunc(s.Views, func(v care.View) bool { return v.Name == p.View }); i >= 0 {
				page, view = p, s.Views[i]
			}
		}
	}
	return page, view
}

// CheckTask returns an error if a roster does not declare a task, or its addressee may not open its page.
func CheckTask(roster []care.Service, t care.Task) error {
	tt, declared := care.TaskTypesOf(roster).Declared(t.Reason)
	if !declared {
		return fmt.Errorf("no care.TaskType declares the reason %q", t.Reason)
	}
	if err := tt.Covers(t); err != nil {
		return fmt.Errorf("%w (%s, %q)", err, t.For, t.Path)
	}
	_, desk := StaffPage(roster, care.Desk, t.Path)
	_, portal := StaffPage(roster, care.Portal, t.Path)
	roles := slices.Concat(desk.Roles, portal.Roles) // none if the page is of a service that the test leaves out
	if len(roles) > 0 && !slices.Contains(roles, t.For) {
		return fmt.Errorf("task type %s: a %s may not open %s", t.Reason, t.For, t.Path)
	}
	return nil
}

// OutlivedTasks names the site's open tasks whose reason is gone.
func (s *Site) OutlivedTasks() (ids []care.ID) {
	s.Look(func(r protocol.Reader) error {
		found, err := care.OutlivedTasks(s.Engine.Linked(r), s.world.roster)
		for i := range found {
			ids = append(ids, found[i].Ref.ID)
		}
		return err
	})
	return ids
}

// watchTasks checks the tasks that an action opened, and samples those that it opened or closed.
func (s *Site) watchTasks(q care.Request, done care.Answer) {
	s.mu.Lock()
	writes := s.changes[done.Change].Writes
	s.mu.Unlock()
	for _, w := range writes {
		if w.Ref.Kind != care.KindTask || s.world.isFixture(q.Name) {
			continue
		}
		var t care.Task
		if err := w.Decode(&t); err != nil {
			s.world.t.Errorf("%s: %v", q.Name, err)
			continue
		}
		key := fmt.Sprintf("task_%s_%s_%s_%s_", t.Reason, t.For, t.State, q.Name)
		reassigned := t.Staff != "" && q.Actor.Role == care.System
		switch opened := len(w.Parents) == 0; {
		case (opened || reassigned) && t.State == "open":
			if err := CheckTask(s.world.roster, t); err != nil {
				s.world.t.Errorf("%s: %v", q.Name, err)
			}
			s.writeSample(key, Sample{Task: w.Ref.ID}, protocol.Position{})
		case !opened && t.State == "done" && !t.Joined():
			s.writeSample(key, Sample{Task: w.Ref.ID, Request: q}, done.Change)
		}
	}
}

// isFixture reports whether an action is of a test's own service, which has no screens. Such a one may plant any task,
// as any station could have stored it.
func (w *World) isFixture(action protocol.ActionName) bool {
	name, _, _ := strings.Cut(string(action), ".")
	return slices.ContainsFunc(w.roster, func(s care.Service) bool { return s.Name == name && s.Screens == nil })
}
