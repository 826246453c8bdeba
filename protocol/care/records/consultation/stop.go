package consultation

import (
	"bytes"
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindStop is the kind of Stop.
const KindStop protocol.Kind = "consult-stop"

// StopKind declares stops.
var StopKind = care.Declare[Stop](KindStop, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Merge: mergeStops, Decider: care.Supervisor})

// Stop ends a case from the requester's side, also offline. If the county closed the case first, that stands.
// ID: the case.
type Stop struct {
	Outcome Outcome       `json:"outcome"` // Cancelled or RedFlag
	Cause   string        `json:"cause,omitempty"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

// mergeStops prefers a red flag, then the earlier.
func mergeStops(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Stop
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if cmp.Or(TrueFirst(x.Outcome == RedFlag, y.Outcome == RedFlag), x.At.Compare(y.At), bytes.Compare(a, b)) > 0 {
		return b, true
	}
	return a, true
}

// TrueFirst sorts true before false.
func TrueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
