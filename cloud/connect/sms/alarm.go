package sms

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// alarmRecheck is the delay from which an alarm's message is checked against the alarm before it is sent.
const alarmRecheck = time.Minute

// alarmAnswered reports a delayed message about an alarm that has been taken or closed meanwhile. The message would say
// that nobody has taken it.
func alarmAnswered(r protocol.Reader, n *care.Notice) (bool, error) {
	if n.About.Kind != care.KindEscalation || r.Now().Sub(n.At) < alarmRecheck {
		return false, nil
	}
	escalated, err := care.Exists(r, n.About) // the message that crossings share has no record
	if err != nil {
		return false, err
	}
	if !escalated {
		return false, nil
	}
	for _, role := range care.Clinicians {
		q := care.TasksByNow.Where(string(role), "true", "open")
		open, err := care.All(r, care.TaskKind, q)
		if err != nil {
			return false, err
		}
		for i := range open {
			if t := &open[i].Value; t.EscalationAt(r.Now()) == n.About && t.AlarmAt(r.Now()).Pages {
				return false, nil
			}
		}
	}
	return true, nil
}
