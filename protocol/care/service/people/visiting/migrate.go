package visiting

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Releases up to 0.3 wrote a follow without a basis. When a station sends such a Change late, the action that wrote it
// tells the basis.
var basisByAction = map[protocol.ActionName]care.FollowType{
	"identity.register":   care.FollowVisit,
	"identity.vouch":      care.FollowVisit,
	"identity.card":       care.FollowCard,
	"identity.lookup":     care.FollowLookup,
	"identity.fetch-ward": care.FollowProxy,
}

// inferBasis gives a revision that added no basis the one of its action, and reports whether it did.
func (in followed) inferBasis(added *care.Follow, at time.Time) (care.FollowBasis, bool) {
	t, known := basisByAction[in.Action]
	if !known || len(added.Bases) > 0 || at.IsZero() {
		return care.FollowBasis{}, false
	}
	basis := care.FollowBasis{Type: t, By: in.By, At: at, Until: added.Until}
	added.Set(basis)
	return basis, true
}

// convertFollow puts an inferred basis in the place of care.FollowEarlier, which opens the whole chart. A registration
// by number then opens no more than it does today.
func convertFollow(f *care.Follow, basis care.FollowBasis) bool {
	if _, unexplained := f.Basis(care.FollowEarlier); !unexplained {
		return false
	}
	f.Drop(care.FollowEarlier)
	f.Set(basis)
	return true
}
