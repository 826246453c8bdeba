package serviceregistry_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

// withoutFactor is all that a password alone opens on the portal: the rest of the sign-in, and taking an alarm.
var withoutFactor = []protocol.ActionName{
	"identity.staff-entry", "identity.password-form", "identity.set-password",
	"identity.factor-form", "identity.begin-factor", "identity.confirm-factor",
	"alarm.page", "today.take",
}

func TestAPortalSessionWithoutTheFactorOnlySignsInAndTakesAlarms(t *testing.T) {
	services := serviceregistry.Services()
	county := caretest.New(t, services...).County()
	check := func(name protocol.ActionName, place care.Place, roles []care.Role, run func(care.Request) error) {
		for _, role := range roles {
			if place == care.AtStation || !slices.Contains(care.Staff, role) {
				continue
			}
			who := care.Actor{ID: "someone", Role: role, Method: care.ByPassword, Assurance: 2, Terminal: care.PortalTerminal("n1")}
			refusal, refused := protocol.AsRefusal(run(care.Request{Actor: who, Name: name, Input: []byte("{}")}))
			if closed := refused && refusal.Code == "factor-needed"; closed == slices.Contains(withoutFactor, name) {
				t.Errorf("%s as %s without the second factor: %v", name, role, refusal)
			}
		}
	}
	for _, s := range services {
		for _, a := range s.Actions {
			check(a.Name, a.Place, a.Roles, func(q care.Request) error {
				_, err := county.Engine.Do(t.Context(), q)
				return err
			})
			if a.ProvesFactor != (a.Name == "identity.confirm-factor") {
				t.Errorf("%s raises a session to two factors: %v", a.Name, a.ProvesFactor)
			}
		}
		for _, v := range s.Views {
			check(v.Name, v.Place, v.Roles, func(q care.Request) error {
				_, err := county.Engine.Show(t.Context(), q)
				return err
			})
			if v.WithoutFactor && v.Personal {
				t.Errorf("%s shows personal data without the second factor", v.Name)
			}
		}
	}
}
