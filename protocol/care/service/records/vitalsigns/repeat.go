package vitalsigns

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// ErrRepeat ends exam.record, without a Change, for a Message with Earlier set that is already on record.
var ErrRepeat = errors.New("exam: repeated message")

// maxRepeatScan bounds each search for an earlier copy of a message. A copy that is missed is recorded twice.
const maxRepeatScan = 200

// repeatsEarlier reports whether o is the same message as an earlier one.
func repeatsEarlier(o *observation.Observation, earlier *observation.Observation) bool {
	return o.Device == earlier.Device && o.Boot == earlier.Boot && o.Seq == earlier.Seq &&
		o.DeviceTime.Equal(earlier.DeviceTime) &&
		(!o.DeviceTime.IsZero() || o.Received.Sub(earlier.Received).Abs() <= o.RepeatWindow()) &&
		slices.EqualFunc(o.Values, earlier.Values, func(a, b observation.Value) bool { return asSent(&a) == asSent(&b) })
}

// asSent is the value as the instrument gave it.
func asSent(v *observation.Value) Reading {
	r := Reading{Code: v.Code, Comparator: v.Comparator, Value: v.Value, Unit: v.Unit, Text: v.Text, Absent: v.Absent}
	if v.Raw != nil {
		r.Value, r.Unit = v.Raw.Value, v.Raw.Unit
	}
	return r
}

// lastCopy returns when the same message last arrived, or zero if it is new. first is the record made under its number.
func lastCopy(r protocol.Reader, o *observation.Observation, first protocol.Ref) (last time.Time, err error) {
	see := func(earlier *observation.Observation) {
		if repeatsEarlier(o, earlier) && earlier.Received.After(last) {
			last = earlier.Received
		}
	}
	var original Held
	if first.Kind == KindHeld {
		original, err = care.ReadOrNone(r, HeldKind, first.ID)
	} else {
		original.Reading, err = care.ReadOrNone(r, observation.ObservationKind, first.ID)
	}
	if see(&original.Reading); err != nil || o.Identified() && !last.IsZero() {
		return last, err
	}
	var from time.Time
	if o.DeviceTime.IsZero() {
		from = o.Received.Add(-o.RepeatWindow())
	}
	for _, state := range []HeldState{Waiting, Discarded} {
		q := HeldByState.Where(string(o.Site), string(state)).Since(from).NewestFirst()
		held, _, err := care.First(r, HeldKind, q, maxRepeatScan) // a device resends only its latest readings
		if err != nil {
			return last, err
		}
		for i := range held {
			see(&held[i].Value.Reading)
		}
	}
	q := observation.ObservationsBySite.Where(string(o.Site)).Since(from).NewestFirst()
	filed, err := scan(r, q, maxRepeatScan)
	for i := range filed {
		see(&filed[i].Obs)
	}
	return last, err
}
