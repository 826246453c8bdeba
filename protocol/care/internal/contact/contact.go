// Package contact finds the number to ring about a resident.
package contact

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
)

// Number is whom to ring. Person is set while the number is masked and identity.reveal can show it.
type Number struct {
	Role, Name, Phone string
	Person            care.ID
}

// Path is the page with a resident's numbers, which needs no health consent. The service identity serves it.
func Path(person care.ID) string { return "/identity/person/" + string(person) + "/registration" }

// Of prefers the person's own number, then that of somebody who may run an errand for them, then their station's.
func Of(l *care.Look, id care.ID, person *care.Person, errand care.Errand) (Number, error) {
	if person.Phone != "" {
		return Number{Phone: person.Phone, Person: id}.masked(l)
	}
	ward, err := care.Main(l, id)
	if err != nil {
		return Number{}, err
	}
	q := care.RelationsByWard.For(ward)
	relations, err := care.All(l, care.RelationKind, q)
	if err != nil {
		return Number{}, err
	}
	for _, rel := range relations {
		delegate, err := care.ReadOrNone(l, care.ResidentKind, rel.Value.Guardian)
		if err == nil {
			err = care.MayActFor(l, rel.Value.Guardian, ward, errand)
		}
		if err == nil && delegate.Phone != "" {
			l.Listed(rel.Value.Guardian)
			return Number{"代办人", delegate.Name, delegate.Phone, rel.Value.Guardian}.masked(l)
		}
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return Number{}, err
		}
	}
	if person.Home == "" || person.Home == l.Site() {
		return Number{}, nil
	}
	_, station, err := care.OrganisationAt(l, person.Home)
	return Number{Role: "请村医转告", Name: station.Name, Phone: station.Phone}, err
}

func (c Number) masked(l *care.Look) (Number, error) {
	for _, revealed := range care.Contributions[care.NumbersRevealed](l.Roster()) {
		if yes, err := revealed(l, c.Person); yes || err != nil {
			c.Person = ""
			return c, err
		}
	}
	c.Phone = mask.Phone(c.Phone)
	return c, nil
}
