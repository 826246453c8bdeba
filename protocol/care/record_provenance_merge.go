package care

import "xiangyi/protocol"

// The states of an IdentityChange that somebody has decided.
const (
	ChangeAccepted = "accepted"
	ChangeRejected = "rejected"
)

// mergeChange keeps, of two decisions, the one that altered the record.
func mergeChange(a, b protocol.Value) (protocol.Value, bool) {
	var x, y IdentityChange
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	switch {
	case AltersRecord(&x) == AltersRecord(&y):
		return Later(a, b, x.Decided, y.Decided), true
	case AltersRecord(&x):
		return a, true
	}
	return b, true
}

// AltersRecord reports whether a decision changed what counts.
func AltersRecord(c *IdentityChange) bool {
	if c.Earlier {
		return c.State == ChangeRejected
	}
	return c.State == ChangeAccepted
}
