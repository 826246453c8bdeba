package cda

import (
	"time"

	"xiangyi/protocol/codec/markup"
)

// Consultation is a consultation record (会诊记录, part 45).
var Consultation = Type{"C0045", "会诊记录"}

// Authenticator is a doctor or, without Person, an institution that took part.
type Authenticator struct {
	Role         string // as the template names it
	Person       Person
	Organisation string
	At           time.Time
}

func (a *Authenticator) element() *markup.Element {
	entity, role := markup.New("assignedEntity"), markup.New("code", "displayName", a.Role)
	organisation := markup.Say("name", a.Organisation)
	if a.Person.ID != "" {
		entity.Add(id("1.4", a.Person.ID), role, person(a.Person.Name))
	} else {
		// The template nests the institution inside a department, which is left empty.
		partOf := func(in ...*markup.Element) *markup.Element {
			return markup.New("asOrganizationPartOf").Add(markup.New("wholeOrganization").Add(in...))
		}
		organisation = partOf(partOf(id("1.5", None), organisation))
		entity.Add(markup.New("id"), role)
	}
	entity.Add(markup.New("representedOrganization").Add(organisation))
	return markup.New("authenticator").Add(markup.New("time", "value", stamp(a.At)), markup.New("signatureCode"), entity)
}
