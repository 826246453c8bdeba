package staffhome

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// windowRoles serve patients whom they have not called themselves.
var windowRoles = care.Roles(care.Cashier, care.Pharmacist, care.Nurse)

func atWindow(l *care.Look) bool {
	return l.Site() != protocol.County && slices.Contains(windowRoles, l.Actor.Role)
}

// foldable is true of a patient's routine row from a care.HomeQueue. A stored task has a deadline and a taker to show.
func foldable(types care.TaskTypes, t *care.Found[care.Task]) bool {
	return t.Ref.ID == "" && t.Value.Person != "" && !pressing(types, t.Value)
}

// foldByPatient keeps the first foldable row of each patient, and returns their others apart. In a sorted list that
// is a step which the viewer can take now, if there is one.
func foldByPatient(
	types care.TaskTypes, tasks []care.Found[care.Task],
) (rows []care.Found[care.Task], further map[care.ID][]care.Task) {
	further = map[care.ID][]care.Task{}
	for i := range tasks {
		if t := &tasks[i]; foldable(types, t) {
			if steps, listed := further[t.Value.Person]; listed {
				further[t.Value.Person] = append(steps, t.Value)
				continue
			}
			further[t.Value.Person] = nil
		}
		rows = append(rows, tasks[i])
	}
	return rows, further
}
