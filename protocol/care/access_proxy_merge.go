package care

import "xiangyi/protocol"

// mergeRelation lets an ending win, the earlier one of two.
func mergeRelation(a, b protocol.Value) (protocol.Value, bool) {
	var r, s Relation
	if protocol.Decode(a, &r) != nil || protocol.Decode(b, &s) != nil {
		return nil, false
	}
	switch {
	case r.Ended.IsZero() && s.Ended.IsZero():
		return Later(a, b, r.At, s.At), true
	case s.Ended.IsZero() || !r.Ended.IsZero() && r.Ended.Before(s.Ended):
		return a, true
	case r.Ended.IsZero() || s.Ended.Before(r.Ended):
		return b, true
	}
	return Later(a, b, r.At, s.At), true
}
