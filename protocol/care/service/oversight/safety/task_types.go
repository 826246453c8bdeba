package safety

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:    "safety",
		Label:     "安全事件与投诉",
		For:       care.Roles(ownerRoles, care.Security),
		Paths:     []string{"/safety", "/safety/matter/{id}", "/safety/plans"},
		OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindMatter, KindPlan}, Result: safetyResult},
	},
	{
		Reason:    "leak",
		Label:     "泄露事件当面告知",
		For:       []care.Role{care.Doctor},
		Paths:     []string{"/safety/visits"},
		Within:    3 * 24 * time.Hour,
		OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindReached}, About: leakOf, Result: visitsResult},
	},
}

func safetyResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	var waits bool
	if t.About.Kind == KindPlan {
		p, _, err := care.Read(r, PlanKind, t.About.ID)
		if err != nil {
			return "", err
		}
		waits = id == drillTask(t.About.ID, p.due())
	} else {
		m, _, err := care.Read(r, MatterKind, t.About.ID)
		if err != nil {
			return "", err
		}
		waits = m.awaits(t.About.ID, id)
	}
	if waits {
		return "", nil
	}
	return "done", nil
}

// awaits reports whether a matter still needs the work of one of its tasks.
func (m *Matter) awaits(matter, task care.ID) bool {
	if owner, escalated := m.ownerTasks(matter); task == owner || task == escalated {
		return m.awaitsOwner()
	}
	if task == taskID(matter, "result") {
		return m.State == "open"
	}
	return slices.ContainsFunc(m.Steps, func(s Step) bool { return s.Done.IsZero() && task == taskID(matter, s.Name) })
}

func leakOf(r protocol.Reader, reached protocol.Ref) ([]care.ID, error) {
	w, _, err := care.Read(r, ReachedKind, reached.ID)
	return []care.ID{w.Leak}, err
}

// visitsResult is empty while somebody of the task's village has yet to be told in person.
func visitsResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if t.About.Kind != KindLeak {
		return "", nil
	}
	left, err := care.All(r, ReachedKind, ReachedByHome.Where(string(t.Site), string(Waiting)))
	if err != nil {
		return "", err
	}
	for _, f := range left {
		// Read by name, since the index does not show what the running action has revised.
		w, _, err := care.Read(r, ReachedKind, f.Ref.ID)
		if err != nil {
			return "", err
		}
		if w.Leak == t.About.ID && w.State == Waiting {
			return "", nil
		}
	}
	return "done", nil
}
