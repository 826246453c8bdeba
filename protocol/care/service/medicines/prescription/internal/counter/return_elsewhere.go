package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// A counter that has not seen the doses cannot tell that a return leaves nothing of a course: another village's never
// sees them, and the county's not while the station is offline. The county ends such a line once it has both records.

const actEndReturned protocol.ActionName = "prescription.end-returned"

func endReturned() care.Action {
	a := forms.ClinicalAction(actEndReturned, rx.PlanReturned, care.System)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in forms.Coded) error {
		b, err := balanceOf(d, in.Prescription)
		if err != nil {
			return err
		}
		return b.EndPlans(d)
	})
}

func returnedCourses() care.Reaction {
	do := func(r protocol.Reader, change protocol.Change) ([]care.Request, error) {
		id, err := administration.SuppliedBy(&change)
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
		due := slices.ContainsFunc(b.Lines, func(l rx.LineBalance) bool {
			// A dose after the return completes a shortened course, which is no stop.
			returnCameLast := l.GivenAt.Before(l.ReturnedAt) || change.Action == rx.ActReturnSale && l.GivenAt.Equal(l.ReturnedAt)
			return l.Given > 0 && returnCameLast && l.InHand() == 0 && !rx.StopsLine(l.Ended)
		})
		if !due {
			return nil, nil
		}
		in, err := protocol.Encode(forms.Coded{Prescription: id})
		return []care.Request{{Actor: care.Machine("prescription"), Name: actEndReturned, Input: in}}, err
	}
	return care.Reaction{
		Name:  "prescription-returned",
		Place: care.InCounty,
		On:    []protocol.ActionName{"prescription.administer", rx.ActReturnSale},
		Do:    do,
	}
}

func balanceOf(r protocol.Reader, id care.ID) (*rx.Balance, error) {
	c, err := rx.Read(r, id)
	if err != nil {
		return nil, err
	}
	return rx.CaseBalance(r, &c)
}
