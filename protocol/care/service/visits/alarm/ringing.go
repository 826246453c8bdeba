package alarm

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Ringing lists the Changes that last wrote an alarm which waits for a doctor. A station sends those ahead of a backlog.
func Ringing(r protocol.Reader) (changes []protocol.Position, _ error) {
	for _, role := range care.Clinicians {
		urgent, err := care.All(r, care.TaskKind, care.TasksByNow.Where(string(role), "true", "open"))
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // while it is built, alarms keep their place in the urgent lane
		}
		if err != nil {
			return nil, err
		}
		for _, found := range urgent {
			t := found.Value
			timedAsAlarm := !t.Alarm.At.IsZero() || t.IsAlarm()
			if !timedAsAlarm || t.IsDoubt() || !t.AlarmAt(r.Now()).Pages {
				continue
			}
			heads, err := r.Heads(found.Ref)
			if err != nil {
				return nil, err
			}
			for _, head := range heads {
				changes = append(changes, head.Position)
			}
		}
	}
	return changes, nil
}
