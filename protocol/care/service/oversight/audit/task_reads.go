package audit

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// taskReads implements care.TaskReads, with one row for each doctor, purpose and day.
func taskReads(r protocol.Reader, person care.ID) (out []care.Reason, _ error) {
	q := DaysByPerson.For(person).NewestFirst()
	days, err := care.All(r, DayKind, q)
	for _, day := range days {
		listed := map[[2]string]bool{}
		for _, e := range day.Value.Entries {
			key := [2]string{string(e.Actor), string(e.Purpose)}
			if (e.Purpose == care.ForAlarm || e.Purpose == care.ForTask) && !listed[key] {
				listed[key] = true
				out = append(out, care.Reason{Person: person, By: e.Actor, Role: e.Role, Why: string(e.Purpose), At: e.First})
			}
		}
	}
	return out, err
}
