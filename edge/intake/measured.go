package intake

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/devices"
	"xiangyi/devices/driver"
	"xiangyi/devices/registry"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/seal"
)

// Measured brings what instruments at serial ports and on TCP tell into the
// record, in the way of those that publish: bound to the session that asked, else
// held for the doctor. A measurement that was told and is not committed when the
// station is killed is lost, unless the instrument keeps it: the line has no
// acknowledgement.
type Measured struct {
	Terminals map[care.ID]care.ID // where each instrument stands
	Engine    *care.Engine
	Keep      func(device care.ID, reason, topic string, payload []byte) error // raw bytes, before the commit
	Boot      uint64                                                           // of the station: larger at every start
	Now       func() time.Time
}

// Introduce puts on record which instruments stand where and what they measure.
func (in *Measured) Introduce(ctx context.Context, all []registry.State) error {
	for _, s := range all {
		device := care.ID(s.Device)
		birth := vitalsigns.Birth{Device: device, Terminal: in.Terminals[device], Model: s.Model, Codes: s.Codes}
		if err := recordInstrument(ctx, in.Engine, birth); err != nil {
			return err
		}
	}
	return nil
}

// IntroduceConfigured records the MQTT devices that stand at a terminal and have no profile. They may never send a
// birth message, and the kiosk offers only what its recorded instruments measure.
func (in *Intake) IntroduceConfigured(ctx context.Context) error {
	for _, device := range slices.Sorted(maps.Keys(in.Terminals)) {
		if in.Terminals[device] == "" || in.Profiles[device] != nil {
			continue
		}
		birth := vitalsigns.Birth{Device: device, Terminal: in.Terminals[device], Configured: true}
		if err := recordInstrument(ctx, in.Engine, birth); err != nil {
			return err
		}
	}
	return nil
}

// recordInstrument ignores a refusal and a full disk, since it runs again at the next start.
func recordInstrument(ctx context.Context, engine *care.Engine, b vitalsigns.Birth) error {
	input, err := protocol.Encode(b)
	if err != nil {
		return err
	}
	_, err = engine.Do(ctx, care.Request{Actor: care.Machine("intake"), Name: "exam.instrument", Input: input})
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrSpace) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("intake: %s: %w", b.Device, err)
	}
	return nil
}

// Take commits a measurement. It is what a registry tells. The error is that of
// the station's disk, or the context's.
func (in *Measured) Take(ctx context.Context, m driver.Measurement) error {
	msg := in.message(m)
	if len(msg.Readings) == 0 {
		return nil // what it said has no code that travels
	}
	raw, err := json.Marshal(m)
	if err != nil {
		return fmt.Errorf("intake: %w", err)
	}
	return in.commit(ctx, msg, raw)
}

// TakeCold is a registry's TellCold. Most of these record nothing, so their bytes are not kept.
func (in *Measured) TakeCold(ctx context.Context, m driver.Measurement, since time.Time) error {
	msg := in.message(m)
	msg.ColdSince = since
	err := in.record(ctx, msg, "", m.Raw)
	if errors.Is(err, vitalsigns.ErrNotAwaited) {
		return nil
	}
	return err
}

// commit puts a measurement into the record, once its raw bytes are kept.
func (in *Measured) commit(ctx context.Context, msg vitalsigns.Message, raw []byte) error {
	if err := in.Keep(msg.Device, "measured", msg.Key(), raw); err != nil {
		return err
	}
	key := msg.Key()
	for msg.Readings = range slices.Chunk(msg.Readings, vitalsigns.MaxReadings) {
		if err := in.record(ctx, msg, key, raw); err != nil {
			return err
		}
		key = "vitals:" + seal.Sum([]byte(key)).String()[:48]
	}
	return nil
}

func (in *Measured) record(ctx context.Context, msg vitalsigns.Message, key string, raw []byte) error {
	input, err := protocol.Encode(msg)
	if err != nil {
		return fmt.Errorf("intake: %w", err)
	}
	q := care.Request{Actor: care.Machine("intake"), Name: vitalsigns.Record, Input: input, Key: key}
	for {
		_, err := in.Engine.Do(ctx, q)
		refusal, refused := protocol.AsRefusal(err)
		switch {
		case refused:
			return in.Keep(msg.Device, string(refusal.Code), msg.Key(), raw)
		case errors.Is(err, protocol.ErrSpace):
			if err := later(ctx); err != nil {
				return err
			}
			continue
		case err != nil:
			return fmt.Errorf("intake: %w", err)
		}
		return nil
	}
}

// later waits for room on the disk.
func later(ctx context.Context) error {
	t := time.NewTimer(5 * time.Second)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-t.C:
		return nil
	}
}

// message writes a measurement as an instrument publishes it. A record of an
// instrument's memory is named by what it says, so that it is taken once though
// it comes again after a restart.
func (in *Measured) message(m driver.Measurement) vitalsigns.Message {
	device := care.ID(m.Device)
	msg := vitalsigns.Message{Device: device, Terminal: in.Terminals[device], Session: "-", Model: m.Model, Boot: in.Boot, Seq: m.Seq,
		DeviceTime: m.DeviceTime, Received: m.Received, Live: !m.Record, ClockJumped: m.ClockJump < 0}
	if m.Record {
		msg.Boot = 0
	}
	if m.Record || m.Offset != nil {
		msg.DeviceTime, msg.OffsetMS = moment(m)
	}
	for _, r := range m.Readings {
		if r.LOINC() != "" {
			msg.Readings = append(msg.Readings, examReading(r))
		}
	}
	return msg
}

func examReading(r devices.Reading) vitalsigns.Reading {
	return vitalsigns.Reading{
		Code:       r.LOINC(),
		Value:      protocol.Decimal(r.Value),
		Unit:       r.Unit,
		Absent:     string(r.Absent),
		Quality:    observation.Quality(r.Quality),
		Comparator: clinical.Comparator(r.Comparator),
	}
}

// moment is when something was measured by the instrument's clock, and how far that is
// behind. A record may be of somebody who left, so a clock of which nothing is known is
// taken at its word; but of the time within which it was made the end counts: who has just
// been measured must not seem to have been before their turn.
func moment(m driver.Measurement) (at time.Time, offsetMS *int64) {
	offset := time.Duration(0)
	if m.Offset != nil {
		offset = *m.Offset
	}
	ms := offset.Milliseconds()
	if m.DeviceTime.IsZero() {
		return at, &ms
	}
	at = m.DeviceTime.Add(m.Within)
	if now := m.Received.Add(-offset); at.After(now) && !m.DeviceTime.After(now) {
		at = now
	}
	return at, &ms
}

// Known tells how instruments stand, as those that publish are told of.
func (in *Measured) Known(all []registry.State) []Device {
	var out []Device
	for _, s := range all {
		d := Device{Name: care.ID(s.Device), Model: s.Model, Boot: in.Boot, Heard: s.Heard, Read: s.Read, Refused: s.Counts.Damaged,
			Online: s.Condition != driver.Unplugged && s.Condition != driver.Silent && s.Condition != driver.Unreadable}
		if s.Condition == driver.Unreadable {
			d.Unreadable = "the bytes on its port do not fit its model; try xyctl devices probe"
		}
		if s.Offset != nil {
			d.Offset, d.Clocked = *s.Offset, true
		}
		for _, f := range s.Faults {
			d.Faults = append(d.Faults, f.ZH)
		}
		out = append(out, d)
	}
	return out
}
