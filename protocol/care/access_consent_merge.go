package care

import (
	"bytes"
	"time"

	"xiangyi/protocol"
)

// mergeConsent lets a withdrawal win: nobody's data are used on a consent that
// they took back somewhere.
func mergeConsent(a, b protocol.Value) (protocol.Value, bool) {
	var c, d Consent
	if protocol.Decode(a, &c) != nil || protocol.Decode(b, &d) != nil {
		return nil, false
	}
	if c.Given != d.Given {
		if c.Given {
			return b, true
		}
		return a, true
	}
	return Later(a, b, c.At, d.At), true
}

// Later gives the value of the later time; of equal times the greater bytes,
// so that the order of the two does not matter.
func Later(a, b protocol.Value, t, u time.Time) protocol.Value {
	if u.After(t) || u.Equal(t) && bytes.Compare(b, a) > 0 {
		return b
	}
	return a
}
