package caretest

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Fetched reports whether the station has its first copy of a person's scope. In a World that copy comes in the
// exchange in which the county learns of the follow.
func (t *tx) Fetched(scope protocol.Scope) (bool, error) {
	_, person, _ := strings.Cut(string(scope), "/")
	history, err := t.History(care.FollowRef(t.Site(), care.ID(person)))
	return slices.ContainsFunc(history, func(h protocol.Head) bool { return h.Level >= protocol.HeldBy }), err
}
