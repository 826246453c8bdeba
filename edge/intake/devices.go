package intake

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/devices/driver"
	"xiangyi/protocol/care"
)

// Device is what the station knows of an instrument now. It is for screens; it
// is forgotten at a restart and told again by retained births.
type Device struct {
	Name    care.ID       `json:"name"`
	Model   string        `json:"model"`
	FW      string        `json:"fw,omitempty"`
	Boot    uint64        `json:"boot"`
	Online  bool          `json:"online"`
	Heard   time.Time     `json:"heard"`               // of the last message of any sort
	Offset  time.Duration `json:"offset,format:units"` // the station's clock minus the device's, as confirmed
	Clocked bool          `json:"clocked"`             // Offset is known
	Faults  []string      `json:"faults"`
	Used    time.Time     `json:"used,omitzero"` // its newest spot check
	Read    int           `json:"read"`          // spot checks committed since the station started
	Refused int           `json:"refused"`       // messages that were no reading

	Unreadable string `json:"unreadable,omitempty"` // why a message was not understood; cleared by the next good reading

	unreadableAt time.Time // messages are taken concurrently, and an earlier one must not clear Unreadable
	refuses      string    // the newest command, and why; one of Faults
}

// quiet is after how long without a heartbeat a device counts as away: three
// intervals. A last will may never come.
const quiet = 45 * time.Second

type fleet struct {
	mu      sync.Mutex
	devices map[care.ID]*Device
}

func (f *fleet) update(name care.ID, now time.Time, change func(*Device)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.devices == nil {
		f.devices = map[care.ID]*Device{}
	}
	d := f.devices[name]
	if d == nil {
		d = &Device{Name: name}
		f.devices[name] = d
	}
	d.Heard = now
	change(d)
}

// hear takes a birth, a status or a heartbeat. A will of an earlier boot is
// late, and says nothing about this one.
func (f *fleet) hear(t topic, m said, clocks *driver.Clocks) (b beat, err error) {
	if len(m.Payload) > maxVitals {
		return b, errSize
	}
	if err := json.Unmarshal(m.Payload, &b); err != nil {
		var wrong *json.SemanticError
		if errors.As(err, &wrong) && wrong.JSONPointer != "" {
			return b, fmt.Errorf("%s: field %q has the wrong type", t.what, wrong.JSONPointer[1:])
		}
		return b, fmt.Errorf("%s: %w", t.what, errPayload)
	}
	f.update(t.device, m.At, func(d *Device) {
		if t.what == "status" && b.Online != nil {
			if b.Boot >= d.Boot {
				d.Online, d.Boot = *b.Online, b.Boot
			}
			return
		}
		d.Online, d.Faults = true, b.Err
		if t.what == "birth" {
			d.Boot, d.Model, d.FW = b.Boot, b.Model, b.FW
		}
		clock := b.Clock.Time
		if clock.IsZero() {
			clock = b.TS.Time
		}
		if !clock.IsZero() && !m.Retained { // a retained one tells what time it was
			d.Offset, d.Clocked = *clocks.Observe(string(t.device), clock, m.At, 0).Offset, true
		}
	})
	return b, nil
}

func (f *fleet) get(name care.ID) Device {
	f.mu.Lock()
	defer f.mu.Unlock()
	if d := f.devices[name]; d != nil {
		return *d
	}
	return Device{Name: name}
}

func (f *fleet) list(now time.Time) []Device {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []Device
	for _, d := range f.devices {
		c := *d
		if c.refuses != "" {
			c.Faults = append(slices.Clone(c.Faults), c.refuses)
		}
		c.Online = c.Online && now.Sub(c.Heard) < quiet
		out = append(out, c)
	}
	return out
}
