package vitalsigns

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/observation"
)

const (
	closeEnough = 2 * time.Minute
	ahead       = 5 * time.Second     // a corrected time may be this far after arrival
	tooOld      = 30 * 24 * time.Hour // no instrument keeps readings longer
)

// observedAt chooses when a reading was taken. offset is the station's clock
// minus the instrument's, nil when the host does not know it.
func observedAt(deviceTime, received time.Time, offset *int64, clock protocol.ClockState) (at time.Time, rule observation.TimeRule, offsetMS int64) {
	if deviceTime.IsZero() {
		return received, observation.TimeReceived, 0
	}
	seen := received.Sub(deviceTime)
	if clock.Suspect {
		return received, observation.TimeReceived, seen.Milliseconds()
	}
	if offset != nil {
		mended := deviceTime.Add(time.Duration(*offset) * time.Millisecond)
		if late := received.Sub(mended); late >= -ahead && late <= tooOld {
			return earlier(mended, received), observation.TimeCorrected, *offset
		}
	}
	if seen.Abs() <= closeEnough {
		return earlier(deviceTime, received), observation.TimeOfDevice, seen.Milliseconds()
	}
	if offset != nil {
		return received, observation.TimeUnsure, seen.Milliseconds()
	}
	return received, observation.TimeReceived, seen.Milliseconds()
}

// earlier keeps a reading from being taken after it arrived.
func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// mayBeStored reports whether a message may come from the instrument's memory: its time is far from now, and no known
// clock offset explains that.
func (m Message) mayBeStored(received time.Time) bool {
	if m.DeviceTime.IsZero() || m.Live {
		return false
	}
	if m.OffsetMS != nil {
		received = received.Add(-time.Duration(*m.OffsetMS) * time.Millisecond)
	}
	return received.Sub(m.DeviceTime).Abs() > closeEnough
}

// predates says why a reading may be older than a turn that began at started, or returns "". It decides for every
// transport. The offset also counts while the station doubts its own clock, since the turn is timed by that clock too.
func (m Message) predates(started time.Time, o *observation.Observation) (why string) {
	taken := o.Received
	switch {
	case o.TimeRule == observation.TimeUnsure:
		return heldUnsure
	case m.DeviceTime.IsZero():
		if m.Resent && !m.namesSession() {
			return heldResent
		}
	case m.OffsetMS != nil && o.TimeRule != observation.TimeOfDevice:
		taken = earlier(taken, m.DeviceTime.Add(time.Duration(*m.OffsetMS)*time.Millisecond+ahead))
	case !m.Live:
		taken = earlier(taken, m.DeviceTime.Add(ahead))
	}
	if taken.Before(started) {
		return heldBefore
	}
	return ""
}

// isBackdated reports whether a reading is dated well before it arrived. It was late, or the clock was set back.
func isBackdated(o *observation.Observation) bool {
	return o.TimeRule == observation.TimeCorrected && o.Received.Sub(o.ObservedAt) > closeEnough
}

// deviceTimeUsable reports whether a doctor may choose the instrument's time for a held reading.
func deviceTimeUsable(o *observation.Observation) bool {
	age := o.Received.Sub(o.DeviceTime)
	return o.TimeRule == observation.TimeUnsure && age > 0 && age <= tooOld
}
