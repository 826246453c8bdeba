package driver

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/frame"
)

// Measurement is what an instrument told at once. Codes have their LOINC and MDC
// terms in devices.Terms; units are UCUM.
type Measurement struct {
	Device     string            `json:"device"`
	Model      string            `json:"model"`
	Type       string            `json:"type"` // the family's word: result, record
	Seq        uint64            `json:"seq"`  // counts since the driver began; of a record, its own name
	Record     bool              `json:"record,omitempty"`
	DeviceTime time.Time         `json:"deviceTime,omitzero"`          // by the instrument's clock
	Within     time.Duration     `json:"within,omitzero,format:nano"`  // how long after DeviceTime it may have been: a minute, where the clock tells no seconds
	Received   time.Time         `json:"received"`                     // by the station's clock
	Offset     *time.Duration    `json:"offset,omitempty,format:nano"` // station's clock minus the instrument's; nil: not known
	Readings   []devices.Reading `json:"readings"`
	Facts      []frame.Fact      `json:"facts,omitempty"`
	Raw        []byte            `json:"raw"` // the frame

	ClockJump time.Duration `json:"clockJump,omitzero,format:nano"` // see ClockState.Jump
}

// oldest is how long ago a record may have been made that is told. Older ones stay in
// the instrument: a meter that is plugged in again gives all of its memory, and nobody
// in the village knows any more whose they were.
const oldest = 7 * 24 * time.Hour

// session is what a driver knows of an instrument from frame to frame.
type session struct {
	d      *Driver
	before string // a time that was said in a frame of its own, in front of its value
	looked bool   // its memory was read before, on this line
}

// measure makes a measurement of an event; ok is false when it measures nothing.
func (s *session) measure(e *frame.Event, now time.Time) (m Measurement, ok bool) {
	d := s.d
	said, _ := e.Fact("deviceTime").(string)
	if said == "" {
		said, _ = e.Fact("observedAt").(string)
	}
	clock, within := devices.Time(e.Clock, d.Zone)
	if !clock.IsZero() {
		d.observeClock(clock, now, within)
	}
	if len(e.Readings) == 0 {
		if e.Clock == "" {
			s.before = said
		}
		return m, false
	}
	said, s.before = cmp.Or(said, s.before), ""
	m = Measurement{Device: d.Device, Model: d.Model, Type: e.Type, Received: now, Readings: e.Readings, Facts: e.Facts, Raw: e.Raw}
	m.DeviceTime, m.Within = devices.Time(said, d.Zone)
	if !d.Protocol.Talk.Memory {
		d.seq++
		m.Seq = d.seq
	} else if !s.remember(&m, clock) {
		return m, false
	}
	state := d.Clocks.State(d.Device)
	m.Offset, m.ClockJump = state.Offset, state.Jump
	if clock.IsZero() {
		return m, !m.expired()
	}
	// A message that says when it was sent is no memory dump, and is stored however old it is.
	if m.DeviceTime.IsZero() {
		m.DeviceTime, m.Within = clock, within
	}
	return m, true
}

// expired reports whether a stored record is too old, whether or not a jump of its clock is real.
func (m *Measurement) expired() bool {
	if !m.Record || m.Offset == nil || m.DeviceTime.IsZero() {
		return false
	}
	return m.Received.Sub(m.DeviceTime)-*m.Offset-max(m.ClockJump, 0) > oldest
}

// remember makes a record of a measurement, unless all that it says was told before.
func (s *session) remember(m *Measurement, clock time.Time) bool {
	if m.DeviceTime.IsZero() && len(s.d.Protocol.Talk.Poll) > 0 {
		return false // its time was lost on the line: both will be asked for again
	}
	m.Record, m.Seq = true, name(m.DeviceTime, m.Readings, m.Raw)
	if !s.d.told.first(m.Seq) || !s.news(m, clock) {
		return false
	}
	if s.looked && !m.DeviceTime.IsZero() { // it was not there at the last poll, so its time is now
		s.d.observeClock(m.DeviceTime, m.Received, m.Within+s.d.Protocol.Talk.Every)
	}
	return true
}

// news leaves the values of a record that are of the moment, and of the older ones those
// that were not told before. Its time becomes that of the first which is left.
func (s *session) news(m *Measurement, clock time.Time) bool {
	var left []devices.Reading
	first, newest := m.DeviceTime, time.Time{}
	for _, r := range m.Readings { // the newest is said first
		at, _ := devices.Time(r.ObservedAt, s.d.Zone)
		if at.IsZero() {
			at = m.DeviceTime
		}
		if newest.IsZero() && clock.Sub(at) <= time.Minute {
			newest = at
		}
		r.ObservedAt = ""
		if s.d.told.first(name(at, r, m.Raw)) || at.Equal(newest) {
			left, first = append(left, r), at
		}
	}
	m.Readings, m.DeviceTime = left, first
	return len(left) > 0
}

// name is made of what a record says, so that it is the same whenever it comes again,
// also after a restart. Without a time the whole frame must tell it from others.
func name(at time.Time, says any, frame []byte) uint64 {
	raw, err := json.Marshal(says)
	if err != nil {
		panic(err) // texts and numbers that were read
	}
	if at.IsZero() {
		raw = append(raw, frame...)
	}
	sum := sha256.Sum256(append(at.AppendFormat(nil, time.RFC3339), raw...))
	return binary.BigEndian.Uint64(sum[:]) | 1 // zero is none
}

// names remembers the newest names.
type names struct {
	known map[uint64]bool
	order []uint64
}

const mostNames = 4096

// first reports whether a name is new.
func (n *names) first(name uint64) bool {
	if n.known[name] {
		return false
	}
	if n.known == nil {
		n.known = map[uint64]bool{}
	}
	if len(n.order) == mostNames {
		delete(n.known, n.order[0])
		n.order = n.order[1:]
	}
	n.known[name], n.order = true, append(n.order, name)
	return true
}
