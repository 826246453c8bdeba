package privacy

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// closures makes a closed account an ending, until the resident consents again.
var closures = care.EndingSource{Kinds: []protocol.Kind{datarequest.KindRequest, care.KindConsent}, Of: closure}

func closure(r protocol.Reader, person care.ID) (care.Ending, error) {
	names, err := care.Names(r, person)
	if err != nil {
		return care.Ending{}, err
	}
	var last *care.Found[datarequest.Request]
	for _, name := range names {
		all, err := care.All(r, datarequest.RequestKind, datarequest.RequestsByPerson.For(name))
		if err != nil {
			return care.Ending{}, err
		}
		for i := range all {
			if q := &all[i].Value; q.About == datarequest.Leave && q.State == datarequest.Granted && (last == nil || all[i].Head().HLC > last.Head().HLC) {
				last = &all[i]
			}
		}
	}
	if last == nil {
		return care.Ending{}, nil
	}
	for _, name := range names {
		for _, purpose := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
			c, rec, err := care.Read(r, care.ConsentKind, care.ConsentRef(name, purpose).ID)
			if errors.Is(err, protocol.ErrNotFound) {
				continue
			}
			if err != nil || c.Given && !rec.Conflicted() && rec.Head().HLC > last.Head().HLC && !c.At.Before(last.Value.Asked) {
				return care.Ending{}, err
			}
		}
	}
	return care.Ending{Cause: care.EndedByClosure, Subject: person, At: last.Value.Asked}, nil
}
