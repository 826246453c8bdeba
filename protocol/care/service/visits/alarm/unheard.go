package alarm

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ActUnheard is for the system at a station, with an UnheardAlarm.
const ActUnheard protocol.ActionName = "alarm.unheard"

// UnheardAlarm names an alarm that no page at the station's desk sounds.
type UnheardAlarm struct {
	Task care.ID `json:"task"`
}

const kindUnheard protocol.Kind = "alarm-unheard"

// unheard tells the county not to wait for a station's desk before it sends the first SMS.
type unheard struct {
	Site protocol.Site `json:"site"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var unheardKind = care.Declare[unheard](kindUnheard, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor})

func unheardRef(escalation protocol.Ref, at protocol.Site) protocol.Ref {
	return unheardKind.Ref(escalation.ID + "." + care.ID(at))
}

func (s service) reportUnheard(d *care.Deed, in UnheardAlarm) error {
	t, err := s.readAlarm(d, in.Task)
	if err != nil {
		return err
	}
	if !t.AlarmAt(d.Now()).Pages {
		return nil
	}
	draft := protocol.Draft{
		Ref:    unheardRef(t.EscalationAt(d.Now()), d.Site()),
		Scopes: []protocol.Scope{protocol.SiteScope(d.Site())},
	}
	_, err = care.Write(d, unheardKind, draft, &unheard{Site: d.Site(), At: d.Now()})
	return err
}

// skipSilentDesk makes the doctors' step due at once if a station that should sound the alarm does not.
func (e *escalation) skipSilentDesk(r protocol.Reader) error {
	if e.Doctor.Rounds > 0 {
		return nil
	}
	for _, station := range e.task.Stations() {
		_, err := r.Get(unheardRef(e.ref, station))
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		e.settings.DoctorMinutes = 0
	}
	return nil
}
