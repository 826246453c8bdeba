// Package registry provisions the instruments of a place: it gives each a driver
// by the profile of its model, runs them, and reports how they stand. It knows
// no person and no station.
package registry

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/driver"
	"xiangyi/devices/profile"
)

// Placed is an instrument that stands somewhere.
type Placed struct {
	Device     string    // its name there
	Model      string    // of a profile
	Address    string    // as port.Open takes it
	Calibrated time.Time // zero: nobody said
}

// Config of a registry. Tell and Now are required.
type Config struct {
	Profiles []profile.Profile
	Placed   []Placed
	// Tell takes a measurement. It is called by several instruments at once, and
	// for each one at a time. An error ends Run.
	Tell  func(context.Context, driver.Measurement) error
	Now   func() time.Time
	Zone  *time.Location // of the instruments' clocks, whatever the machine's is; nil: local
	Pause time.Duration  // as driver.Config has it
	Log   *slog.Logger   // nil: none

	Clocks *driver.Clocks // nil: offsets are kept in memory
	// Critical reports whether a value meets an alarm limit, so that a stream does not skip it. It may be nil.
	Critical func(devices.Reading) bool
	// TellCold takes what a profile.ColdWatch finds, which Tell does not get. It may be nil.
	TellCold func(ctx context.Context, m driver.Measurement, since time.Time) error
}

// Registry holds the drivers of a place.
type Registry struct {
	Config
	all []*instrument
}

type instrument struct {
	placed  Placed
	profile profile.Profile
	driver  *driver.Driver
	stream  bool
	steady  driver.Steady
	cold    profile.ColdWatch
}

// State is how an instrument stands.
type State struct {
	driver.Health
	Name   string         `json:"name"` // of the model, zh-CN
	Codes  []string       `json:"codes"`
	Due    time.Time      `json:"due,omitzero"` // of its calibration
	Faults []driver.Words `json:"faults"`

	MaySleep bool `json:"-"` // its model may be silent for ever, so Ready does not show that it is switched on
}

// New makes a driver for each instrument. It opens nothing before Run. The error
// names the instrument whose model is not known, or whose name stands twice.
func New(c Config) (*Registry, error) {
	r := &Registry{Config: c}
	for _, p := range c.Placed {
		at := slices.IndexFunc(c.Profiles, func(f profile.Profile) bool { return f.Model == p.Model })
		if at < 0 {
			return nil, fmt.Errorf("instrument %s: no model %q; xyctl devices list names them", p.Device, p.Model)
		}
		if r.named(p.Device) != nil {
			return nil, fmt.Errorf("instrument %s stands twice in the configuration", p.Device)
		}
		i := &instrument{placed: p, profile: c.Profiles[at]}
		protocol, err := ProtocolOf(&i.profile)
		if err != nil {
			return nil, fmt.Errorf("instrument %s: %w", p.Device, err)
		}
		i.stream = protocol.Talk.Stream
		i.driver = driver.New(driver.Config{Device: p.Device, Model: p.Model, Address: p.Address, Protocol: protocol, Modes: i.profile.Modes,
			Silence: i.profile.MaxSilence(), Pause: c.Pause, Zone: c.Zone, Now: c.Now, Log: c.Log,
			Clocks: c.Clocks,
			Tell:   func(ctx context.Context, m driver.Measurement) error { return r.take(ctx, i, m) }})
		r.all = append(r.all, i)
	}
	return r, nil
}

func (r *Registry) named(device string) *instrument {
	for _, i := range r.all {
		if i.placed.Device == device {
			return i
		}
	}
	return nil
}

// take passes a measurement on: of a stream, when it stands.
func (r *Registry) take(ctx context.Context, i *instrument, m driver.Measurement) error {
	if err := r.watchCold(ctx, i, m); err != nil {
		return err
	}
	m.Readings = slices.DeleteFunc(slices.Clone(m.Readings), i.profile.Nobody)
	if !i.isMeasurement(m, r.Critical) {
		return nil
	}
	m.Readings = i.profile.Judge(m.Readings)
	return r.Tell(ctx, m)
}

func (r *Registry) watchCold(ctx context.Context, i *instrument, m driver.Measurement) error {
	cold, since := i.cold.Take(&i.profile, m.Readings, m.Received)
	if len(cold) == 0 || r.TellCold == nil {
		return nil
	}
	m.Readings = cold
	return r.TellCold(ctx, m, since)
}

func (i *instrument) isMeasurement(m driver.Measurement, critical func(devices.Reading) bool) bool {
	switch {
	case i.profile.StreamEvery > 0:
		return i.steady.TakeEvery(m, time.Duration(i.profile.StreamEvery)*time.Second, critical)
	case i.stream:
		return i.steady.Take(m)
	}
	return len(m.Readings) > 0
}

// Run runs all drivers until the context ends or Tell fails.
func (r *Registry) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, len(r.all))
	for _, i := range r.all {
		go func() { ended <- i.driver.Run(ctx) }()
	}
	if len(r.all) == 0 {
		<-ctx.Done()
		return ctx.Err()
	}
	err := <-ended
	cancel()
	for range len(r.all) - 1 {
		<-ended
	}
	return err
}

// Start begins a measurement at an instrument where the host begins it.
func (r *Registry) Start(ctx context.Context, device string) error {
	i := r.named(device)
	if i == nil {
		return fmt.Errorf("no instrument %s", device)
	}
	return i.driver.Start(ctx)
}

// States tells how the instruments stand, in the order of the configuration.
func (r *Registry) States() []State {
	out := []State{}
	for _, i := range r.all {
		h := i.driver.Health()
		s := State{Health: h, Name: i.profile.Name, Codes: i.profile.Codes(), Due: i.profile.Due(i.placed.Calibrated), Faults: h.Faults()}
		s.MaySleep = i.profile.MaxSilence() == 0
		if !s.Due.IsZero() && r.Now().After(s.Due) {
			s.Faults = append(s.Faults, driver.Words{ZH: "仪器该校准了", EN: "The instrument is due for calibration"})
		}
		out = append(out, s)
	}
	return out
}
