package intake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// Config of an intake.
type Config struct {
	Line
	// Terminals says at which terminal a device stands; a device that stands
	// nowhere is held for the doctor.
	Terminals map[care.ID]care.ID
	// Profiles maps the messages of fixed-firmware devices. Each has an MQTT section.
	Profiles map[care.ID]*profile.Profile
	Engine   *care.Engine
	// Aside keeps a message that is no reading, so that it can be looked into.
	// It is called before the message is acknowledged.
	Aside func(device care.ID, reason string, topic string, payload []byte) error
	Now   func() time.Time
	Log   *slog.Logger
	// ClockOffset is how far Now is ahead of the machine's clock, with which the broker stamps messages.
	ClockOffset time.Duration
	// Correction is how far Now is ahead beyond that, while the machine's clock is wrong. It may be nil.
	Correction func() time.Duration
	// Clocks tracks the devices' clocks. With nil, they are forgotten at a restart.
	Clocks *driver.Clocks
}

// Intake takes what instruments publish.
type Intake struct {
	Config
	fleet fleet
	heard atomic.Pointer[subscriber] // of the last Run; nil before
	busy  atomic.Int32               // readings on their way into the journal

	ownClocks driver.Clocks // without Config.Clocks
	streams   streams
}

// Run takes messages until the context ends. It returns an error only when the
// station's disk failed.
func (in *Intake) Run(ctx context.Context) error {
	if err := in.introduceMapped(ctx); err != nil {
		return err
	}
	s := &subscriber{line: in.Line, now: in.Now, offset: in.ClockOffset, correction: in.Correction, take: in.take}
	in.heard.Store(s)
	return s.run(ctx)
}

// take deals with one message; nil means that it may be acknowledged.
func (in *Intake) take(ctx context.Context, m said) error {
	t, err := parseTopic(in.Site, m.Topic)
	if err != nil {
		return in.aside(ctx, t, m, err)
	}
	if len(m.Payload) == 0 && t.what != "vitals" {
		return nil // clears a retained message
	}
	if t.what == "reply" {
		return in.replied(ctx, t, m)
	}
	if t.what != "vitals" {
		b, err := in.fleet.hear(t, m, in.clocks())
		switch {
		case err != nil:
			return in.aside(ctx, t, m, err)
		case t.what == "birth":
			return in.introduce(ctx, t, m, &b)
		}
		return nil
	}
	return in.spotCheck(ctx, t, m)
}

// spotCheck records every reading that a message holds, and reports whatever else is wrong with it.
func (in *Intake) spotCheck(ctx context.Context, t topic, m said) error {
	p := in.Profiles[t.device]
	if p != nil && t.original != "" && p.MQTT.Ignores(t.original) {
		in.fleet.update(t.device, m.At, func(d *Device) { d.Online = true })
		return nil
	}
	msg, problem := parse(t, p, m.Payload)
	device := in.fleet.get(t.device)
	msg.Received, msg.Terminal, msg.Stray = m.At, in.Terminals[t.device], problem != nil
	if p != nil {
		if err := in.recordCold(ctx, in.streams.cold(p, msg)); err != nil {
			return err
		}
		device.Model, msg.Readings = p.Model, in.streams.measured(p, &msg)
	}
	msg.Model = clip(device.Model, vitalsigns.MaxText)
	msg.Resent = t.resent
	in.addClock(&msg)
	for msg.Readings = range slices.Chunk(msg.Readings, vitalsigns.MaxReadings) {
		err := in.record(ctx, msg)
		if refusal, refused := protocol.AsRefusal(err); refused {
			problem = errors.New(string(refusal.Code))
		} else if err != nil {
			return fmt.Errorf("intake: %w", err)
		}
	}
	if problem != nil {
		return in.aside(ctx, t, m, problem)
	}
	in.fleet.update(t.device, m.At, func(d *Device) {
		if d.Read, d.Used, d.Online = d.Read+1, m.At, true; m.At.After(d.unreadableAt) {
			d.Unreadable = ""
		}
	})
	// Not kept, which would cost the broker as much as the reading did: who misses it
	// sends the reading again, and hears it again.
	in.heard.Load().say(t.device, fmt.Sprint("ack/", msg.Seq), 0, fmt.Appendf(nil, `{"boot":%d,"seq":%d,"state":"done"}`, msg.Boot, msg.Seq))
	return nil
}

// recordCold needs no key, since a turn takes one such reading.
func (in *Intake) recordCold(ctx context.Context, msg vitalsigns.Message) error {
	if len(msg.Readings) == 0 {
		return nil
	}
	_, err := in.commit(ctx, msg, "")
	if errors.Is(err, vitalsigns.ErrNotAwaited) {
		return nil
	}
	if refusal, refused := protocol.AsRefusal(err); refused { // an error would stop the station
		in.Log.Warn("cold reading refused", "device", string(msg.Device), "code", string(refusal.Code))
		return nil
	}
	if err != nil {
		return fmt.Errorf("intake: %w", err)
	}
	return nil
}

// introduce puts on record which instrument stands where and what it measures.
func (in *Intake) introduce(ctx context.Context, t topic, m said, b *beat) error {
	input, err := protocol.Encode(vitalsigns.Birth{Device: t.device, Terminal: in.Terminals[t.device], Model: b.Model, Serial: b.Serial, Firmware: b.FW, Codes: b.Codes})
	if err != nil {
		return in.aside(ctx, t, m, err)
	}
	_, err = in.Engine.Do(ctx, care.Request{Actor: care.Machine("intake"), Name: "exam.instrument", Input: input})
	if refusal, refused := protocol.AsRefusal(err); refused {
		return in.aside(ctx, t, m, errors.New(string(refusal.Code)))
	}
	if errors.Is(err, protocol.ErrSpace) {
		return nil // it tells again at its next connection
	}
	return err
}

// record commits a message. A number that was used before proves no repeat, since devices restart their counters:
// exam then compares the content.
func (in *Intake) record(ctx context.Context, msg vitalsigns.Message) error {
	first, err := in.commit(ctx, msg, msg.Key())
	if err != nil || !first.Repeat {
		return err
	}
	msg.Earlier = first.About
	if _, err = in.commit(ctx, msg, ""); errors.Is(err, vitalsigns.ErrRepeat) {
		return nil
	}
	return err
}

// commit runs exam.record. On a full disk it waits, and the message stays with the broker.
func (in *Intake) commit(ctx context.Context, msg vitalsigns.Message, key string) (care.Answer, error) {
	input, err := protocol.Encode(msg)
	if err != nil {
		return care.Answer{}, &protocol.Refusal{Code: "not-encodable"} // any other error would stop the station
	}
	for {
		in.gather(ctx)
		a, err := in.Engine.Do(ctx, care.Request{Actor: care.Machine("intake"), Name: vitalsigns.Record, Input: input, Key: key})
		in.busy.Add(-1)
		if !errors.Is(err, protocol.ErrSpace) {
			return a, err
		}
		if err := later(ctx); err != nil {
			return a, err
		}
	}
}

// gather lets readings that come in a crowd go into the journal together: the store
// syncs once for all that wait, and broker and journal share one disk. A reading that
// comes alone waits for nobody.
func (in *Intake) gather(ctx context.Context) {
	const crowd, beat = 8, 100 * time.Millisecond
	if in.busy.Add(1) < crowd {
		return
	}
	t := time.NewTimer(beat - time.Duration(time.Now().UnixNano())%beat)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-t.C:
	}
}

// aside keeps a message that was not understood, marks its device and puts it on the doctor's worklist.
func (in *Intake) aside(ctx context.Context, t topic, m said, why error) error {
	problem, sentOn := clip(why.Error(), vitalsigns.MaxExcerpt), cmp.Or(t.original, m.Topic)
	in.Log.Warn("device message not understood", "device", string(t.device), "reason", problem, "bytes", len(m.Payload))
	if err := in.Aside(t.device, problem, sentOn, m.Payload); err != nil || t.device == "" {
		return err
	}
	in.fleet.update(t.device, in.Now(), func(d *Device) {
		d.Refused, d.Online, d.Unreadable, d.unreadableAt = d.Refused+1, true, problem, m.At
	})
	input, err := protocol.Encode(vitalsigns.Unreadable{
		Device: t.device, Terminal: in.Terminals[t.device], Received: m.At,
		Problem: problem, Excerpt: clip(sentOn+"\n"+string(m.Payload), vitalsigns.MaxExcerpt),
	})
	if err == nil {
		_, err = in.Engine.Do(ctx, care.Request{Actor: care.Machine("intake"), Name: vitalsigns.ReportUnreadable, Input: input})
	}
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrSpace) {
		return nil // the copy and the device's state remain, and readings behind it must not wait
	}
	return err
}

// Connected reports whether the station's own MQTT client is connected. Acknowledgements and commands need it.
func (in *Intake) Connected() bool {
	s := in.heard.Load()
	return s != nil && s.client.Load() != nil && (*s.client.Load()).IsConnectionOpen()
}

// Devices lists what is known of the instruments, by name.
func (in *Intake) Devices() []Device {
	out := in.fleet.list(in.Now())
	for name, p := range in.Profiles { // these send no heartbeat
		d := in.fleet.get(name)
		silent := p.MaxSilence() > 0 && in.Now().Sub(d.Heard) >= p.MaxSilence()
		d.Model, d.Online = p.Name, !d.Heard.IsZero() && !silent
		out = append(slices.DeleteFunc(out, func(o Device) bool { return o.Name == name }), d)
	}
	slices.SortFunc(out, func(a, b Device) int { return strings.Compare(string(a.Name), string(b.Name)) })
	return out
}
