package identity

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// relationAuthority makes a relation a commitment of both its sides.
var relationAuthority = care.Commitments{
	Kind:      care.KindRelation,
	Label:     "监护或代办关系",
	Authority: true,
	OfPatient: care.Indexed(care.RelationsByWard),
	OfHolder:  care.Indexed(care.RelationsByGuardian),
	Open:      openRelation,
	Restore:   restoreRelation,
	Describe:  describeRelation,
}

func describeRelation(l *care.Look, id care.ID) ([]screen.SummaryRow, error) {
	rel, err := care.ReadOrNone(l, care.RelationKind, id)
	if err != nil {
		return nil, err
	}
	name, _, err := l.Proxy(rel.Guardian, rel.Ward)
	return []screen.SummaryRow{
		{Key: "监护人或代办人", Value: cmp.Or(name, rel.Known, "（不在本站）")},
		{Key: "是本人的", Value: kinWord(&rel)},
		{Key: "可以代办的事", Value: orWhole(errandWord(&rel))},
		{Key: "到哪一天", Value: lastDay(&rel)},
	}, err
}

func openRelation(r protocol.Reader, id care.ID) (*care.Commitment, error) {
	rel, err := care.ReadOrNone(r, care.RelationKind, id)
	if err != nil {
		return nil, err
	}
	if rel.Ward == "" || !rel.Stands(r.Now()) {
		return nil, nil
	}
	ward, err := care.ReadOrNone(r, care.ResidentKind, rel.Ward)
	if err != nil {
		return nil, err
	}
	needsGuardian := ward.Child(r.Now()) || slices.Contains(rel.Errands, care.ErrandWhole)
	settle := func(e care.Ending) (s care.Settlement) {
		if !rel.RevokedBy(e.Cause) {
			return s
		}
		s.Cancel = func(d *care.Deed) error { return revokeRelation(d, rel, e) }
		if e.Subject == rel.Guardian && needsGuardian {
			s.To, s.Words = care.Doctor, "这位居民的监护人已登记死亡。请核实现在由谁监护，需要时登记新的监护人"
		}
		return s
	}
	return &care.Commitment{Person: rel.Ward, Holder: rel.Guardian, Path: chartPath(rel.Ward) + consentsTab, Settle: settle}, nil
}

// revokeRelation tells a delegate, without the cause. An ending that an upgrade finds is no news.
func revokeRelation(d *care.Deed, rel care.Relation, e care.Ending) error {
	rel.Ended, rel.Cause = d.Now(), e.Cause
	draft := protocol.Draft{Ref: care.RelationRef(rel.Guardian, rel.Ward)}
	if _, err := care.Write(d, care.RelationKind, draft, &rel); err != nil {
		return err
	}
	registered, err := care.Exists(d, care.ResidentKind.Ref(rel.Guardian))
	if err != nil {
		return err
	}
	news := e.Subject == rel.Ward && d.Now().Sub(e.At) <= invitationValidity
	if !news || !registered || rel.Guards() {
		return nil
	}
	event := string(d.PersonID("revoked", string(rel.Ward)+strconv.FormatInt(e.At.UnixMilli(), 36)))
	return notifyRelative(d, relationNews{Pair: Pair{rel.Guardian, rel.Ward}, Event: event, Ended: true})
}

// restoreRelation keeps the original end date. After a closure it leaves out consulting, which only the resident entrusts.
func restoreRelation(d *care.Deed, id care.ID) error {
	rel, rec, err := care.Read(d, care.RelationKind, id)
	if err != nil {
		return err
	}
	cause := rel.Cause
	rel.Ended, rel.Cause = time.Time{}, ""
	inForce, err := rel.InForce(d)
	if err != nil {
		return err
	}
	if cause == "" || !inForce || rec.Conflicted() {
		return protocol.Refuse("not-restorable", "这项关系已经到期或另有变动，不能恢复。需要时请重新登记").Offer(personPage(d, rel.Ward))
	}
	if cause == care.EndedByClosure && slices.Contains(rel.Errands, care.ErrandResults) {
		rel.Errands = slices.DeleteFunc(rel.Errands, func(e care.Errand) bool { return e == care.ErrandConsult })
	}
	ward, _, err := resident(d, rel.Ward)
	if err != nil {
		return err
	}
	return putRelation(d, &ward, rel)
}

var invitationAuthority = care.Commitments{
	Kind:      KindInvitation,
	Label:     "代办二维码",
	Authority: true,
	OfPatient: care.Indexed(InvitationsByPerson),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		v, err := care.ReadOrNone(r, InvitationKind, id)
		if err != nil {
			return nil, err
		}
		if !v.open(r.Now()) {
			return nil, nil
		}
		cancel := care.Settlement{Cancel: func(d *care.Deed) error {
			v.Closed = d.Now()
			_, err := care.Write(d, InvitationKind, protocol.Draft{Ref: InvitationKind.Ref(id)}, &v)
			return err
		}}
		return &care.Commitment{Person: v.Person, Settle: func(care.Ending) care.Settlement { return cancel }}, nil
	},
}
