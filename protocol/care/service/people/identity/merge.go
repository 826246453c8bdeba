package identity

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// mergeCredential keeps what was set last, and the last clearing of tries.
func mergeCredential(a, b protocol.Value) (protocol.Value, bool) {
	var c, d Credential
	if protocol.Decode(a, &c) != nil || protocol.Decode(b, &d) != nil {
		return nil, false
	}
	var out Credential
	if protocol.Decode(care.Later(a, b, c.Set, d.Set), &out) != nil {
		return nil, false
	}
	out.Factor = mergeFactor(c.Factor, d.Factor)
	out.Enrolment = mergeEnrolmentCode(c.Enrolment, d.Enrolment)
	out.Cleared = slices.MaxFunc([]time.Time{c.Cleared.UTC(), d.Cleared.UTC()}, time.Time.Compare)
	v, err := protocol.Encode(&out)
	return v, err == nil
}
