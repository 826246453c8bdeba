package referral

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// commitments names no staff: a station sends a referral, and a department receives it. Its booking ends by itself.
var commitments = care.Commitments{
	Kind: KindProgress, Label: "转诊", OfPatient: care.Indexed(ReferralsByPerson),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		p, err := care.ReadOrNone(r, ProgressKind, id)
		if !p.open() || err != nil {
			return nil, err
		}
		withdraw := func(d *care.Deed) error {
			if err := p.become(d, Withdrawn, time.Time{}); err != nil {
				return err
			}
			return p.tellPatient(d)
		}
		return &care.Commitment{
			Person: p.Person, Path: p.Path(),
			Settle: func(care.Ending) care.Settlement { return care.Settlement{Cancel: withdraw} },
		}, nil
	},
}
