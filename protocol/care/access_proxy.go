package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
)

// Acting for somebody else. A guardian sees to everything for a child. A grown person names who may run errands for them, which
// ones, and until when. The door reads the record of it at each deed and each look: who may no longer do it is stopped in the
// middle of a session.

// KindRelation is the kind of records that say who may act for whom. The identity service writes them.
const KindRelation protocol.Kind = "relation"

// Errand is what somebody may see to for a grown person. Actions and views say which one they are (Action.Errand); one that
// says nothing is left to the person and to guardians.
type Errand string

// The errands.
const (
	ErrandBooking Errand = "booking" // book, cancel, take a number, answer the questions before a visit
	ErrandResults Errand = "results" // see and print reports and measurements
	ErrandConsult Errand = "consult" // ask a doctor, have a report explained, renew; granted together with ErrandResults
	ErrandSelf    Errand = "self"    // of a view: it is about the relative, and stays open when a relation has ended
	ErrandAny     Errand = "any"     // of an action or view: whoever runs one may
	ErrandWhole   Errand = "whole"   // of a relation: everything, as a child's guardian; by the word of a court
)

// Relation says that somebody may act for another. ID: guardian.ward.
type Relation struct {
	Guardian ID            `json:"guardian"`
	Ward     ID            `json:"ward"`
	Relation string        `json:"relation"` // GB/T 4761, what the guardian is to the ward: 51 father
	Basis    string        `json:"basis"`    // what was seen: household register, birth certificate; or the person's own word
	Verified ID            `json:"verified"` // staff who saw it; empty: the person did it themself
	At       time.Time     `json:"at"`
	Ended    time.Time     `json:"ended,omitzero"`
	Cause    EndingCause   `json:"cause,omitempty"`   // of Ended, if an ending revoked it
	Errands  []Errand      `json:"errands,omitempty"` // for a grown person; none: a child's guardian
	Until    time.Time     `json:"until,omitzero"`
	Known    string        `json:"known,omitempty"`  // masked number by which a grown person named them
	Named    string        `json:"named,omitempty"`  // what the ward calls them: typed, or the masked name on an invitation
	Called   string        `json:"called,omitempty"` // masked name of the ward, for where their record is not
	Rest     protocol.Rest `json:",unknown"`
}

var (
	RelationKind = Declare[Relation](KindRelation, protocol.ClassPersonal, protocol.RetainClinical,
		Kind{Subject: "ward", Merge: mergeRelation, Decider: Doctor})
	RelationsByGuardian = RelationKind.Index(protocol.Index{Name: "guardian", Fields: []string{"guardian"}})
	RelationsByWard     = RelationKind.Index(protocol.Index{Name: "ward", Fields: []string{"ward"}})
)

// RelationRef names it.
func RelationRef(guardian, ward ID) protocol.Ref {
	return RelationKind.Ref(guardian + "." + ward)
}

// Stands reports whether a relation lasts, whoever the ward is.
func (rel *Relation) Stands(now time.Time) bool {
	return rel.Ended.IsZero() && (rel.Until.IsZero() || now.Before(rel.Until))
}

// BasisUndocumented is the Basis of a guardian who showed no document. The relation is stored with an Until long past,
// so that it never stands.
const BasisUndocumented = "undocumented"

// OnRecord reports whether a relation stands, or names an undocumented guardian: a contact who consents in person.
func (rel *Relation) OnRecord(now time.Time) bool {
	return rel.Stands(now) || rel.Basis == BasisUndocumented && rel.Ended.IsZero()
}

// Guards reports whether it is a guardian's, who decides everything.
func (rel *Relation) Guards() bool {
	return len(rel.Errands) == 0 || slices.Contains(rel.Errands, ErrandWhole)
}

// ChildAge is below what age a guardian decides (PIPL art. 28 and 31).
const ChildAge = 14

// Child reports whether somebody is below it. Of whom no birthday is known is grown.
func (p *Person) Child(at time.Time) bool {
	age := p.Age(at)
	return age >= 0 && age < ChildAge
}

// MayActFor refuses unless somebody may run an errand for another now.
func MayActFor(r protocol.Reader, who, ward ID, e Errand) error {
	return mayActFor(r, guardOf(r), who, ward, e)
}

func mayActFor(r protocol.Reader, g *guard, who, ward ID, e Errand) error {
	found, err := relations(r, who, ward)
	if err != nil {
		return err
	}
	no := error(protocol.Refuse("not-guardian", "没有登记您可以替这个人办理，或者已经到期。请本人在自助机上登记，或找村医登记").Offer("/identity/wards"))
	for i := range found {
		if no = lets(r, g, &found[i], ward, e, no); no == nil {
			return nil
		}
	}
	return no
}

// lets asks every head of a relation, so that of several the strictest counts. none is what it says of one that has ended.
func lets(r protocol.Reader, g *guard, rec *protocol.Record, ward ID, e Errand, none error) error {
	for _, h := range rec.Heads {
		var rel Relation
		if err := h.Decode(&rel); err != nil {
			return err
		}
		inForce, err := rel.inForce(r, g)
		if err != nil {
			return err
		}
		switch {
		case !inForce:
			return none
		case !rel.Guards() && e != ErrandAny && !slices.Contains(rel.Errands, e):
			return protocol.Refuse("not-asked", "本人没有请您代办这一项，要由本人来办").Offer("/identity/me")
		case len(rel.Errands) == 0:
			if err := stillChild(r, ward); err != nil {
				return err
			}
		}
	}
	return nil
}

func stillChild(r protocol.Reader, ward ID) error {
	p, err := ReadOrNone(r, ResidentKind, ward)
	if err == nil && !p.Child(r.Now()) {
		err = protocol.Refuse("not-a-child", "孩子已满 14 岁，要由本人办理").Offer("/identity/wards")
	}
	return err
}

// relations gives the relation of two people under whichever of their records it stands.
func relations(r protocol.Reader, who, ward ID) (out []protocol.Record, err error) {
	all, err := Names(r, who)
	if err != nil {
		return nil, err
	}
	wards, err := Names(r, ward)
	if err != nil {
		return nil, err
	}
	for _, guardian := range all {
		for _, w := range wards {
			rec, err := r.Get(RelationRef(guardian, w))
			if err == nil {
				out = append(out, rec)
			} else if !errors.Is(err, protocol.ErrNotFound) {
				return nil, err
			}
		}
	}
	return out, nil
}

// Decides reports whether a resident may do everything about whom a page is: themself, or whose guardian they are.
func (l *Look) Decides() (bool, error) {
	if ward := Self(l.Actor); ward != l.Actor.ID {
		err := MayActFor(l, l.Actor.ID, ward, ErrandWhole)
		if _, refused := protocol.AsRefusal(err); refused {
			return false, nil
		}
		return err == nil, err
	}
	return true, nil
}

// MayStandFor refuses who acts for somebody what they may not see to for them. What every visitor may do or see is about nobody.
func MayStandFor(r protocol.Reader, who protocol.Actor, roles []Role, e Errand) error {
	if !ActsForAnother(who) || e == ErrandSelf || allowed(roles, Visitor) {
		return nil
	}
	return MayActFor(r, who.ID, who.For, e)
}
