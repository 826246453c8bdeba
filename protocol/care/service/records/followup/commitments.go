package followup

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// endReasons has no death, which takes a patient off every list without a write.
var endReasons = map[care.EndingCause]string{care.EndedByMove: "moved", care.EndedByClosure: "refused"}

var commitments = care.Commitments{
	Kind: KindEnrolment, Label: "随访管理", OfPatient: care.Indexed(EnrolmentsByPerson),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		v, err := care.ReadOrNone(r, EnrolmentKind, id)
		if v.Person == "" || v.Ended != "" || err != nil {
			return nil, err
		}
		return &care.Commitment{Person: v.Person, Path: personPath + string(v.Person), Settle: func(e care.Ending) (s care.Settlement) {
			if reason := endReasons[e.Cause]; reason != "" {
				s.Cancel = func(d *care.Deed) error { return setEnded(d, id, dayOf(d.Now()), reason) }
			}
			return s
		}}, nil
	},
	Resume: func(d *care.Deed, id care.ID) error { return setEnded(d, id, "", "") },
}

func setEnded(d *care.Deed, id care.ID, day, reason string) error {
	v, rec, err := care.Read(d, EnrolmentKind, id)
	if err != nil || v.Ended == day {
		return err
	}
	v.Ended, v.EndReason = day, reason
	_, err = care.Write(d, EnrolmentKind, protocol.Draft{Ref: rec.Ref}, &v)
	return err
}

// followMoves records a move out of the county when a doctor ends a register for that reason.
var followMoves = care.Reaction{
	Name: "followup-moved", Place: care.InCounty, On: []protocol.ActionName{"followup.end"}, Unread: true,
	Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if c.About().Kind != KindEnrolment {
			return nil, nil
		}
		v, err := care.ReadOrNone(r, EnrolmentKind, c.About().ID)
		if v.EndReason != "moved" || err != nil {
			return nil, err
		}
		authority, err := care.AuthorityOver(r, c.Site, c.Actor, v.Person)
		if err != nil {
			return nil, err
		}
		if authority == care.AuthorityOutside { // another station ends the register alone
			return nil, nil
		}
		in, err := protocol.Encode(care.AboutPerson{Person: v.Person})
		return []care.Request{{Actor: care.Machine("followup"), Name: "ending.move-out", Input: in}}, err
	},
}
