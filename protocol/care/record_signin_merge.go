package care

import (
	"slices"
	"time"

	"xiangyi/protocol"
)

// mergeSignIn keeps the last one, and what the two together say: that one account was at two stations at once.
func mergeSignIn(a, b protocol.Value) (protocol.Value, bool) {
	var s, t, out SignIn
	if protocol.Decode(a, &s) != nil || protocol.Decode(b, &t) != nil || protocol.Decode(Later(a, b, s.At, t.At), &out) != nil {
		return nil, false
	}
	out.Shared = AtOnce(s, t)
	v, err := protocol.Encode(&out)
	return v, err == nil
}

// AtOnce is when one account was last at two stations within half an hour, as two of its sign-ins say: nobody rides that fast
// every day, so several people share it. The portal is open from everywhere.
func AtOnce(a, b SignIn) time.Time {
	last := slices.MaxFunc([]time.Time{a.Shared.UTC(), b.Shared.UTC()}, time.Time.Compare)
	if a.Site == b.Site || a.Site == protocol.County || b.Site == protocol.County || a.Site == "" || b.Site == "" || a.At.Sub(b.At).Abs() >= 30*time.Minute {
		return last
	}
	return slices.MaxFunc([]time.Time{last, a.At.UTC(), b.At.UTC()}, time.Time.Compare)
}
