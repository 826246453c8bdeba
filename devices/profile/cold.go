package profile

import (
	"slices"
	"time"

	"xiangyi/devices"
)

const (
	// coldFor is how long a value must stay, so that somebody who steps up to the sensor is not taken for cold.
	coldFor = 30 * time.Second
	// aboveRoom is in Cel. It is this project's choice, well beyond an infrared sensor's noise.
	aboveRoom = 2
	// coldestCelsius is about where vital signs cease. Anything colder is a room that warms up.
	coldestCelsius = 24
	// roomMemory is for how long, at least, the lowest value counts as the room's.
	roomMemory = 30 * time.Minute
)

// ColdWatch finds a body temperature that Nobody ignores although it stays above the room's. It follows one device.
type ColdWatch struct {
	lowest []float64 // of the last two periods of roomMemory
	period time.Time // when the last one began
	since  time.Time // of the values above the room's that are not reported yet
	heard  time.Time
}

// Take hears all readings of a message. It returns a cold one each time it has stayed for coldFor, and since when. A
// slower stream has only single messages to go by.
func (w *ColdWatch) Take(p *Profile, all []devices.Reading, at time.Time) (cold []devices.Reading, since time.Time) {
	i := slices.IndexFunc(all, func(r devices.Reading) bool { return r.Code == devices.BodyTemperature })
	if p.StreamEvery == 0 || i < 0 {
		return nil, since
	}
	if at.Sub(w.heard).Abs() > coldFor {
		w.since = time.Time{}
	}
	w.heard = at
	if !w.isAboveRoom(p, all[i], at) {
		w.since = time.Time{}
		return nil, since
	}
	if w.since.IsZero() {
		w.since = at
	}
	slow := time.Duration(p.StreamEvery)*time.Second > coldFor
	if !slow && at.Sub(w.since) < coldFor {
		return nil, since
	}
	since, w.since = w.since, at
	return all[i : i+1], since
}

func (w *ColdWatch) isAboveRoom(p *Profile, r devices.Reading, at time.Time) bool {
	if !p.Nobody(r) {
		return false
	}
	celsius := 0.0 // LO is below any value
	if exact := devices.Kept(r).Value.Rat(); exact != nil {
		celsius, _ = exact.Float64()
	}
	if celsius > maxNobodyCelsius { // the mark of nobodyAbove is no temperature, so any value is somebody's
		celsius = 0
	}
	if len(w.lowest) == 0 || at.Sub(w.period).Abs() >= roomMemory {
		w.lowest, w.period = append(w.lowest[max(0, len(w.lowest)-1):], celsius), at
	}
	last := &w.lowest[len(w.lowest)-1]
	*last = min(*last, celsius)
	return celsius >= coldestCelsius && celsius >= slices.Min(w.lowest)+aboveRoom
}
