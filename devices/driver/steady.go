package driver

import (
	"math/big"
	"slices"
	"time"

	"xiangyi/devices"
)

// Steady makes one measurement of a stream: of a finger in an oximeter, of
// somebody on a scale. It is made when the values have stood for a while, and
// there is none more until the finger was taken out or the scale was empty, so
// that a monitor left running tells nothing about the next person.
type Steady struct {
	first    Measurement // of the values that stand
	told     bool        // of this finger
	heard    time.Time
	unsteady time.Time // since when the values have moved; for TakeEvery
}

const (
	steadyFor = 5 * time.Second
	gapEnds   = 10 * time.Second // without a frame: somebody else may have come

	maxUnsteady = 30 * time.Second // then moving values are taken as they are
	maxInterval = 20 * time.Second // between the messages of a slower stream, people may change unseen
)

// swing is how far values that stand may be from the first of them.
var swing = map[devices.Code]*big.Rat{
	devices.SpO2: big.NewRat(2, 1), devices.PulseRateOxi: big.NewRat(8, 1), devices.Weight: big.NewRat(1, 10),
	devices.PulseRateCuff: big.NewRat(8, 1), devices.Systolic: big.NewRat(5, 1), devices.Diastolic: big.NewRat(5, 1), devices.MeanPressure: big.NewRat(5, 1),
	devices.BodyTemperature: big.NewRat(2, 10), devices.Glucose: big.NewRat(3, 10), devices.Height: big.NewRat(1, 1),
	devices.PulseRate: big.NewRat(8, 1), devices.HeartRate: big.NewRat(8, 1), devices.RespirationRate: big.NewRat(3, 1),
}

// leastWeight is on a scale that somebody stands on, in kg.
var leastWeight = big.NewRat(1, 1)

// Take hears the next frame. ok tells that m is the measurement of this person.
func (s *Steady) Take(m Measurement) (ok bool) {
	if gap := m.Received.Sub(s.heard); gap > gapEnds {
		*s = Steady{}
	}
	s.heard = m.Received
	switch {
	case empty(m.Readings):
		*s = Steady{heard: s.heard}
		return false
	case s.told:
		return false
	case s.first.Readings == nil || !near(s.first.Readings, m.Readings):
		s.first = m
		return false
	}
	s.told = m.Received.Sub(s.first.Received) >= steadyFor
	return s.told
}

// TakeEvery is Take for a stream that a profile declares, with a message each interval. Values that settle anew are a
// new measurement, since such a device may never report that somebody left. So is a value that becomes critical, however
// small the step. critical may be nil.
func (s *Steady) TakeEvery(m Measurement, interval time.Duration, critical func(devices.Reading) bool) (ok bool) {
	gap := m.Received.Sub(s.heard)
	offScale := slices.ContainsFunc(m.Readings, func(r devices.Reading) bool { return r.Comparator != "" })
	if empty(m.Readings) && !offScale {
		*s = Steady{}
		return false
	}
	if interval > maxInterval || gap.Abs() > max(gapEnds, 2*interval) {
		*s = Steady{unsteady: m.Received}
	}
	s.heard = m.Received
	if !near(s.first.Readings, m.Readings) {
		if s.told {
			s.unsteady = m.Received
		}
		s.first, s.told = m, false
	}
	if s.told && !becameCritical(s.first.Readings, m.Readings, critical) {
		return false
	}
	unordered := gap < 0 // a backlog: whether the values stood cannot be told
	stood := interval >= steadyFor || m.Received.Sub(s.first.Received) >= steadyFor
	s.told = s.told || stood || unordered || m.Received.Sub(s.unsteady) >= maxUnsteady
	if s.told {
		s.first = m
	}
	return s.told
}

// becameCritical compares two lists that are near each other.
func becameCritical(was, is []devices.Reading, critical func(devices.Reading) bool) bool {
	if critical == nil {
		return false
	}
	for i := range is {
		if critical(is[i]) && !critical(was[i]) {
			return true
		}
	}
	return false
}

// empty reports that nobody is there.
func empty(all []devices.Reading) bool {
	for _, r := range all {
		v := r.Value.Rat()
		if v != nil && (r.Code != devices.Weight || v.Cmp(leastWeight) >= 0) {
			return false
		}
	}
	return true
}

// near compares what has a swing; what has none may change.
func near(a, b []devices.Reading) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		x, y, most := a[i].Value.Rat(), b[i].Value.Rat(), swing[a[i].Code]
		switch {
		case a[i].Code != b[i].Code:
			return false
		case most == nil:
		case x == nil || y == nil:
			if x != nil || y != nil {
				return false
			}
		case x.Sub(x, y).Abs(x).Cmp(most) > 0:
			return false
		}
	}
	return true
}
