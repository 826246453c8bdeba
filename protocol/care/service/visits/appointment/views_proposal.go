package appointment

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

const earliestPath = "/appointment/earliest"

// travelTime is how far ahead a proposed time is at least. Sooner ones are in the list.
const travelTime = time.Hour

// proposalInput names a slot, or where to look for the earliest.
type proposalInput struct {
	OfferInput
	Department care.ID `json:"department"`
	Doctor     care.ID `json:"doctor"`
	Session    care.ID `json:"session"`
}

// On picks the proposal that suits the uplink.
func (p OfferPage) On(c screen.Chrome) OfferPage {
	if p.sooner != nil && online(&c) {
		return *p.sooner
	}
	return p
}

// propose offers the named slot. Without one it offers the earliest that is sure, or else the earliest to ask for.
func propose(l *care.Look, in proposalInput) (OfferPage, error) {
	if in.Slot != "" {
		return offerPage(l, in.OfferInput)
	}
	sessions, list, err := in.sessions(l)
	if err != nil {
		return OfferPage{}, err
	}
	var first candidates
	for i := 0; i < len(sessions) && first.local == ""; i++ {
		if err := first.search(l, &sessions[i]); err != nil {
			return OfferPage{}, err
		}
	}
	if first.any == "" {
		return OfferPage{}, protocol.Refuse("no-proposal", "没有合适的号可以推荐，请自己选时间").Offer(list)
	}
	out, err := offerPage(l, OfferInput{Slot: cmp.Or(first.local, first.any)})
	if err != nil || first.direct == "" {
		return out, err
	}
	sooner, err := offerPage(l, OfferInput{Slot: first.direct})
	out.sooner = &sooner
	return out, err
}

// sessions gives those to search, and the page that lists them.
func (in proposalInput) sessions(r protocol.Reader) (all []care.Found[Session], list string, err error) {
	switch {
	case in.Session != "":
		s, rec, err := find(r, SessionKind, in.Session, "no-session", "没有找到这次出诊，请重新选择", "/appointment")
		return []care.Found[Session]{{Record: rec, Value: s}}, "/appointment/session/" + string(in.Session), err
	case in.Doctor != "":
		all, err = sessionsAhead(r, SessionsByDoctor.For(in.Doctor))
		return all, "/appointment/doctor/" + string(in.Doctor), err
	case in.Department != "":
		all, err = sessionsAhead(r, SessionsByDepartment.For(in.Department))
		return all, "/appointment/departments/" + string(in.Department), err
	}
	return nil, "/appointment/departments", nil
}

// candidates holds the first slot that this site sells, that the county sells at once, and that can be had at all.
type candidates struct{ local, direct, any care.ID }

// search skips times that clash with the person's other bookings, and stops at the first that this site sells.
func (e *candidates) search(l *care.Look, session *care.Found[Session]) error {
	person := care.Self(l.Actor)
	err := needUnclaimed(l, person, session.Ref.ID)
	if held, refused := protocol.AsRefusal(err); refused && e.any == "" { // as after Back
		return protocol.Refuse(care.AlreadyDone, "这次出诊您已经约过了").Offer(held.Next)
	}
	if err != nil {
		return unlessRefused(err)
	}
	slots, err := slotsOf(l, session.Ref.ID)
	for _, s := range slots {
		offer, direct := offerOf(l, &s, &session.Value), s.Value.countySells(l)
		better := e.any == "" || offer == OfferBook || direct && e.direct == ""
		if offer == OfferNone || !better || s.Value.Start.Sub(l.Now()) < travelTime {
			continue
		}
		clashes, err := parts.Clashes(l, person, s.Value.Org, s.Value.Start, "")
		if err != nil {
			return err
		}
		if len(clashes) > 0 {
			continue
		}
		e.any = cmp.Or(e.any, s.Ref.ID)
		if offer == OfferBook {
			e.local = s.Ref.ID
			return nil
		}
		if direct {
			e.direct = s.Ref.ID
		}
	}
	return err
}
