package driver

import "time"

// A sample is a message's arrival minus the time in it: the clock's offset plus the message's delay. One sample
// cannot tell the two apart, but a delay is never negative and rarely the same twice.
const (
	jitter         = 3 * time.Second  // samples this close agree
	driftDivisor   = 10_000           // a quartz clock loses at most 100 ppm
	maxCorrection  = time.Minute      // the most that an offset moves without confirmation
	confirmSamples = 3                // that must agree on a changed offset
	confirmSpan    = 30 * time.Second // between their arrivals; a backlog comes in a burst
	unsetFor       = 10 * time.Minute // see unset
)

// estimate is an offset on which samples agree.
type estimate struct {
	Offset  time.Duration `json:"offset"`
	First   time.Time     `json:"first"` // arrival of the first sample
	Last    time.Time     `json:"last"`
	Samples int           `json:"samples"` // 0: there is no estimate
}

// ceiling is the largest offset to which the clock can have drifted.
func (e *estimate) ceiling(now time.Time) time.Duration {
	return e.Offset + min(max(now.Sub(e.Last), 0)/driftDivisor, maxCorrection)
}

// add takes a sample if it agrees. The lowest had the shortest delay, so a slowly growing delay moves nothing.
func (e *estimate) add(sample time.Duration, arrived time.Time, below, above time.Duration) bool {
	ceiling := e.ceiling(arrived)
	if e.Samples == 0 || sample < e.Offset-below || sample > ceiling+above {
		return false
	}
	e.Offset, e.Last = min(sample, ceiling), arrived
	e.Samples++
	return true
}

// clock is what is known of one device's clock.
type clock struct {
	Known   estimate `json:"known"`
	Pending estimate `json:"pending,omitzero"` // a different offset that awaits confirmation
	Seconds bool     `json:"seconds,omitzero"` // see Clocks.ObserveMeasured
}

// observe takes a sample. One that may be of a stored reading always needs confirmation, even as the first.
func (c *clock) observe(shown, arrived time.Time, resolution time.Duration, mayBeStored bool) {
	sample, tolerance := arrived.Sub(shown), jitter+resolution
	fresh := estimate{Offset: sample, First: arrived, Last: arrived, Samples: 1}
	setRight := sample < c.Known.Offset && sample >= -jitter && sample <= tolerance // the station's clock confirms it
	switch {
	case c.Known.add(sample, arrived, maxCorrection+resolution, tolerance):
		c.Pending = estimate{}
	case !mayBeStored && (c.Known.Samples == 0 || setRight || unset(shown, arrived)):
		c.Known, c.Pending = fresh, estimate{}
	case !c.Pending.add(sample, arrived, tolerance+c.Pending.ceiling(arrived)-c.Pending.Offset, tolerance):
		c.Pending = fresh
	case c.Pending.Samples >= confirmSamples && arrived.Sub(c.Pending.First) >= confirmSpan+2*resolution:
		c.Known, c.Pending = c.Pending, estimate{}
	}
}

// unset reports whether a time is at the start of a long past year, in its zone or in UTC. A device without a
// real-time clock shows that always, or after each power-on.
func unset(shown, now time.Time) bool {
	atStart := func(zone *time.Location) bool {
		since := shown.Sub(time.Date(shown.Year(), 1, 1, 0, 0, 0, 0, zone))
		return since >= 0 && since < unsetFor
	}
	return shown.Year() < now.Year()-1 && (atStart(shown.Location()) || atStart(time.UTC))
}

// ClockState is how a device's times are to be read.
type ClockState struct {
	Offset *time.Duration // the station's clock minus the device's; nil if unknown
	// Jump is an unconfirmed change of Offset. Above zero, messages are late or the clock was set back. Below zero it
	// was set forward, which can hide a delay.
	Jump time.Duration
}

func (c *clock) state() (s ClockState) {
	if offset := c.Known.Offset; c.Known.Samples > 0 {
		s.Offset = &offset
	}
	if c.Pending.Samples > 0 {
		s.Jump = c.Pending.Offset - c.Known.Offset
	}
	return s
}
