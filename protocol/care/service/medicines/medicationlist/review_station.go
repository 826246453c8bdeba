package medicationlist

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A station opens the task of an alert that its own work has raised, since it may be offline for days. Disputes and
// crossings need two sites' records, and are left to the county. So is choosing one task if both sites opened one.

func reviewAtStationAfter(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	if c.Site != r.Site() {
		return nil, nil
	}
	return reviewRequests(r, c, changedSummaries(c), nil)
}

// holdsChart is false at a station that has only a dispensing sheet, or is removing a visitor's records.
func holdsChart(r protocol.Reader, person care.ID) (bool, error) {
	home, err := care.IsHome(r, r.Site(), person)
	if err != nil {
		return false, err
	}
	if home {
		return true, nil
	}
	f, err := care.FollowOf(r, r.Site(), person)
	return f.Site != "" && !f.Ended, err
}

func (in reviewInput) reviewAtStation(d *care.Deed, alerts, old []alert) error {
	if len(alerts) == 0 {
		return nil
	}
	holds, err := holdsChart(d, in.Person)
	if err != nil {
		return err
	}
	if !holds {
		return nil
	}
	withdrawn, err := consentWithdrawn(d, in.Person)
	if err != nil {
		return err
	}
	if withdrawn {
		return in.keepTask(d, givenTask, alerts, old, 0)
	}
	return in.keepTask(d, alertTask, alerts, old, 0)
}
