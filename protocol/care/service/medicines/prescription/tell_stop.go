package prescription

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
)

// tellAbsent has the patient told of the stops of an order that adopts advice, which is often done without them. Any
// other order is part of a visit.
func (o *Order) tellAbsent(d *care.Deed, person care.ID, stops []care.ID) error {
	if !o.AdoptsAdvice() || len(stops) == 0 {
		return nil
	}
	arrival, err := reception.Of(d, person)
	if err != nil {
		return err
	}
	if arrival.Present(d.Now()) {
		return nil
	}
	return askToTell(d, person, stops...)
}

// tellMoved has the right patient told of a moved stop, unless it was decided in front of them.
func tellMoved(d *care.Deed, old *summary.Statement, person, stop care.ID) error {
	hadTask, err := care.Exists(d, care.TaskKind.Ref(usealert.TellTask(old.ID)))
	if err != nil {
		return err
	}
	if inVisit := !old.Source.IsZero() && !hadTask; inVisit {
		return nil
	}
	return askToTell(d, person, stop)
}

func askToTell(d *care.Deed, person care.ID, stops ...care.ID) error {
	for _, after := range care.Contributions[usealert.AfterStop](d.Roster()) {
		for _, stop := range stops {
			if err := after.Tell(d, person, stop); err != nil {
				return err
			}
		}
	}
	return nil
}
