package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A counter that has not seen the doses cannot tell that a return leaves nothing of a course: another village's never
// sees them, and the county's not while the station is offline. The county ends such a line once it has both records.

const actEndReturned protocol.ActionName = "prescription.end-returned"

func endReturned() care.Action {
	a := act(actEndReturned, planReturned, care.System)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in Coded) error {
		b, err := balanceOf(d, in.Prescription)
		if err != nil {
			return err
		}
		return b.endPlans(d)
	})
}

func returnedCourses() care.Reaction {
	do := func(r protocol.Reader, change protocol.Change) ([]care.Request, error) {
		id, err := suppliedBy(&change)
		if err != nil {
			return nil, err
		}
		b, err := balanceOf(r, id)
		if _, absent := protocol.AsRefusal(err); absent {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		due := slices.ContainsFunc(b.lines, func(l lineBalance) bool {
			// A dose after the return completes a shortened course, which is no stop.
			returnCameLast := l.givenAt.Before(l.returnedAt) || change.Action == actReturnSale && l.givenAt.Equal(l.returnedAt)
			return l.given > 0 && returnCameLast && l.inHand() == 0 && !stopsLine(l.ended)
		})
		if !due {
			return nil, nil
		}
		in, err := protocol.Encode(Coded{id})
		return []care.Request{{Actor: care.Machine("prescription"), Name: actEndReturned, Input: in}}, err
	}
	return care.Reaction{
		Name:      "prescription-returned",
		Place:     care.InCounty,
		On:        []protocol.ActionName{"prescription.administer", actReturnSale},
		Do:        do,
		OnHistory: care.SkipHistory,
	}
}

func balanceOf(r protocol.Reader, id care.ID) (*balance, error) {
	c, err := read(r, id)
	if err != nil {
		return nil, err
	}
	return c.balance(r)
}
