package kiosk_test

import (
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestACardTakesANumberOnlyWhereThereIsATeam(t *testing.T) {
	atPanel(t, func(p *panel) {
		plant := func(ref protocol.Ref, subject care.ID, record any) {
			order := protocol.Order{Actor: care.Machine("setup"), Action: "test.plant", Purpose: care.ForOperations}
			if _, err := p.db.Do(p.Context(), order, func(tx protocol.Tx) error {
				_, err := care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: subject}, &record)
				return err
			}); err != nil {
				p.Fatal(err)
			}
		}
		person := p.resident(validCard.Name, validCard.Number)
		p.tap(validCard)
		p.request("/arrived", nil)
		for i, role := range []care.Role{care.Doctor, care.Nurse} {
			plant(care.StaffKind.Ref(care.ID(role)), "", &care.StaffMember{Organisation: "v01", Roles: care.Roles(role)})
			if offered := p.shows("/", "/do/visit.check-in"); offered != (i == 1) {
				p.Errorf("with %d staff, a number is offered: %t", i+1, offered)
			}
		}
		form := url.Values{"person": {string(person)}}
		if page := p.request("/do/visit.check-in", form).Body.String(); !strings.Contains(page, "/identity/consent/basic") {
			p.Error("the consent is not asked for")
		}
		plant(care.ConsentRef(person, care.ConsentBasic), person, &care.Consent{Person: person, Purpose: care.ConsentBasic, Given: true})
		p.request("/do/visit.check-in", form)
		for _, want := range []string{"1 号", "/identity/consent/health"} {
			if !p.shows("/visit/ticket/"+string(person), want) {
				p.Errorf("the ticket lacks %s", want)
			}
		}
	})
}
