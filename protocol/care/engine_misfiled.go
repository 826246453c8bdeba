package care

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// What a station writes under a contested name (see ContestedName) is probably about somebody else. Outside that station
// such a record is "misfiled": it is left out of the holder's chart and facts, and is not disclosed. Staff still reach it
// by name, so that its review, alarm and withdrawal go on. The verdict is derived from the registration, and so holds
// from the Change that brings it, before any reaction has run.

// stationAccessesByPerson is the index that the visiting service declares for its kind.
var stationAccessesByPerson = protocol.Query{Kind: KindStationAccess, Index: personIndex}

// Misfiled reports whether another station wrote a record of a person under a contested name. It applies no access rule.
func Misfiled(r protocol.Reader, ref protocol.Ref, person ID) (bool, error) {
	return identitiesOf(r).misfiled(ref, person)
}

func (s RequestScope) misfiled(ref protocol.Ref, person ID) (bool, error) {
	if person == "" || ref.ID == "" || mintedAt(ref, s.Site()) || IsIdentityRecord(ref.Kind) || !s.inForce() {
		return false, nil
	}
	s = s.only(ruleIdentity | peeking)
	twice, err := s.registeredTwice(person)
	if err != nil {
		return false, err
	}
	if !twice {
		return false, nil
	}
	l, err := s.lineage(ResidentKind.Ref(person))
	if err != nil {
		return false, err
	}
	for _, v := range l.revisions {
		if v.Site == s.Site() || !l.namesAnother(v) {
			continue
		}
		written, err := s.writtenUnder(ref, v)
		if err != nil {
			return false, err
		}
		if !written {
			continue
		}
		confirmed, err := s.confirmedAfter(person, v)
		if err != nil {
			return false, err
		}
		return !confirmed, nil
	}
	return false, nil
}

// registeredTwice spares nearly all residents the decoding of their revisions.
func (s RequestScope) registeredTwice(person ID) (bool, error) {
	history, err := s.history(ResidentKind.Ref(person))
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return false, fmt.Errorf("read the history of a resident: %w", err)
	}
	registrations := 0
	for i := range history {
		if len(history[i].Parents) == 0 {
			registrations++
		}
	}
	return registrations > 1, nil
}

func mintedAt(ref protocol.Ref, site protocol.Site) bool {
	return strings.HasPrefix(string(ref.ID), string(site)+".")
}

// namesAnother reports whether a revision is another station's registration, under a name that the holder never had.
func (l *lineage) namesAnother(v *judged) bool {
	if v.counts || len(v.Parents) > 0 || v.stored.SeenOnCard() {
		return false
	}
	var home protocol.Site
	for _, o := range l.revisions {
		if !o.counts {
			continue
		}
		if FoldName(o.person.Name) == FoldName(v.stored.Name) {
			return false
		}
		home = o.person.Home
	}
	return home != v.Site
}

// writtenUnder reports whether a record began at a registration's station, and after it. One with a derived ID is the
// holder's own if another site has written it too.
func (s RequestScope) writtenUnder(ref protocol.Ref, registration *judged) (bool, error) {
	history, err := s.history(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read the history of a %s: %w", ref.Kind, err)
	}
	earlier := slices.ContainsFunc(history, func(h protocol.Head) bool { return h.HLC < registration.HLC })
	elsewhere := slices.ContainsFunc(history, func(h protocol.Head) bool { return h.Site != registration.Site })
	return !earlier && (mintedAt(ref, registration.Site) || !elsewhere), nil
}

// confirmedAfter reports whether a registration's station has since read the holder's card or looked their chart up.
func (s RequestScope) confirmedAfter(person ID, registration *judged) (bool, error) {
	for rec, err := range Every(s, stationAccessesByPerson.For(person)) {
		if errors.Is(err, protocol.ErrNoIndex) {
			return false, nil // it is being built
		}
		if err != nil {
			return false, fmt.Errorf("read the stations' accesses: %w", err)
		}
		var a StationAccess
		if err := rec.Head().Decode(&a); err != nil {
			return false, err
		}
		if a.Site == registration.Site && a.Basis.OpensChart() && rec.Head().HLC > registration.HLC {
			return true, nil
		}
	}
	return false, nil
}

// chartOf is the person whose health records a query lists, if the scope leaves the misfiled ones out.
func (s RequestScope) chartOf(q *protocol.Query) ID {
	if !s.has(ruleRetractions) || !s.retractions.misfiled || !s.engine.policy.health[q.Kind] {
		return ""
	}
	return s.engine.policy.personOf(q)
}

// leavesOut is misfiled for a read of a person's chart.
func (s RequestScope) leavesOut(ref protocol.Ref, person ID) (bool, error) {
	if person == "" || !s.engine.policy.health[ref.Kind] {
		return false, nil
	}
	out, err := s.misfiled(ref, person)
	if out && s.computing != nil {
		s.computing.inputs.withdrawals = true // a reader that hides nothing needs its own value
	}
	return out, err
}

func (s RequestScope) withoutMisfiled(all []protocol.Head) (kept []protocol.Head, _ error) {
	for _, h := range all {
		out, err := s.leavesOut(h.Ref, h.Subject)
		if err != nil {
			return nil, err
		}
		if !out {
			kept = append(kept, h)
		}
	}
	return kept, nil
}

// needOwnRecord keeps a resident from opening a misfiled record by a link, such as a notice's.
func (s RequestScope) needOwnRecord(rec *protocol.Record) error {
	if s.guard.who.Role != Resident {
		return nil
	}
	out, err := s.leavesOut(rec.Ref, rec.Head().Subject)
	if err != nil {
		return err
	}
	if out {
		return fmt.Errorf("%s is misfiled: %w", rec.Ref.Kind, protocol.ErrNotFound)
	}
	return nil
}
