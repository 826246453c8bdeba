package intake

import (
	"slices"
	"strconv"
	"sync"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/driver"
	"xiangyi/devices/profile"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/clinical"
)

// streams picks the measurements out of what devices publish whether or not anybody is there.
type streams struct {
	mu     sync.Mutex
	steady map[care.ID]driver.Steady
	colds  map[care.ID]profile.ColdWatch
}

// measured returns the readings of a message that are to be recorded.
func (s *streams) measured(p *profile.Profile, msg *vitalsigns.Message) (present []vitalsigns.Reading) {
	m := driver.Measurement{Received: msg.Received}
	for _, r := range msg.Readings {
		if reading := deviceReading(p, r); !p.Nobody(reading) {
			present, m.Readings = append(present, r), append(m.Readings, reading)
		}
	}
	hasText := slices.ContainsFunc(present, func(r vitalsigns.Reading) bool { return r.Text != "" }) // for a doctor to read
	if p.StreamEvery == 0 || msg.Stray || hasText {
		return present
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.steady == nil {
		s.steady = map[care.ID]driver.Steady{}
	}
	steady := s.steady[msg.Device]
	if !steady.TakeEvery(m, time.Duration(p.StreamEvery)*time.Second, Critical) {
		present = nil
	}
	s.steady[msg.Device] = steady
	return present
}

// cold reduces a message to the temperature that a profile.ColdWatch finds in it, or to no readings.
func (s *streams) cold(p *profile.Profile, msg vitalsigns.Message) vitalsigns.Message {
	var all []devices.Reading
	for _, r := range msg.Readings {
		all = append(all, deviceReading(p, r))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.colds == nil {
		s.colds = map[care.ID]profile.ColdWatch{}
	}
	watch := s.colds[msg.Device]
	cold, since := watch.Take(p, all, msg.Received)
	s.colds[msg.Device] = watch
	msg.Model, msg.ColdSince = clip(p.Model, vitalsigns.MaxText), since
	msg.Readings = slices.DeleteFunc(slices.Clone(msg.Readings), func(r vitalsigns.Reading) bool {
		return len(cold) == 0 || deviceReading(p, r).Code != cold[0].Code
	})
	return msg
}

// Critical reports whether a device's value would raise an alarm if it were held.
func Critical(r devices.Reading) bool { return examReading(r).Critical() }

func deviceReading(p *profile.Profile, r vitalsigns.Reading) devices.Reading {
	unit, _ := clinical.ParseUnit(r.Unit)
	out := devices.Reading{Code: devices.Code(r.Code), Unit: string(unit), Comparator: string(r.Comparator)}
	if x, ok := r.Value.Float(); ok {
		out.Value = devices.Number(strconv.FormatFloat(x, 'f', 4, 64))
	}
	for _, m := range p.Measures {
		if devices.Terms[m.Code].LOINC == r.Code {
			out.Code = m.Code
		}
	}
	return out
}
