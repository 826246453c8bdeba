package visiting_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestALateFollowWithoutABasisGetsThatOfItsAction(t *testing.T) {
	for action, want := range map[protocol.ActionName]care.FollowType{
		"identity.register": care.FollowVisit,
		"identity.lookup":   care.FollowLookup,
	} {
		w := newVillages(t)
		order := protocol.Order{Actor: hostDoctor, Action: action, Purpose: care.ForIdentity}
		_, err := w.host.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{
				Ref:    care.FollowRef("v02", w.person),
				Scopes: []protocol.Scope{protocol.SiteScope("v02")},
				Value:  protocol.Value(fmt.Sprintf(`{"scope":%q,"site":"v02"}`, protocol.PersonScope(w.person))),
			})
			return err
		})
		w.must(err)
		w.sync()
		if f := w.hostFollow(); len(f.Bases) != 1 || !f.Has(want, w.Now()) || f.Permanent() {
			t.Errorf("after %s: %+v", action, f)
		}
	}
}
