package driver

import (
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/google/renameio/v2"
)

// ClocksFile is where LoadClocks keeps the offsets. It holds no personal data.
const ClocksFile = "device-clocks.json"

// Clocks tracks the clocks of a station's devices, on every transport. It is safe for concurrent use. The zero value
// keeps them in memory only.
type Clocks struct {
	path string
	log  *slog.Logger

	mu         sync.Mutex
	all, saved map[string]clock
}

// LoadClocks keeps the offsets in a directory, since late messages are most likely just after a restart. If the file
// cannot be read or written, that is logged and readings go on.
func LoadClocks(dir string, log *slog.Logger) *Clocks {
	c := &Clocks{path: filepath.Join(dir, ClocksFile), log: log}
	raw, err := os.ReadFile(c.path)
	if errors.Is(err, fs.ErrNotExist) {
		return c
	}
	if err == nil {
		err = json.Unmarshal(raw, &c.saved)
	}
	if err != nil {
		log.Warn("the offsets of device clocks are unreadable, and will be learned again", "file", c.path, "err", err)
		c.saved = nil
	}
	c.all = maps.Clone(c.saved)
	return c
}

// State returns what is known of a device's clock.
func (c *Clocks) State(device string) ClockState { return c.update(device, func(*clock) {}) }

// Observe takes the time at which a device says that it sent a message. resolution is a minute for a clock without
// seconds, else zero.
func (c *Clocks) Observe(device string, sent, arrived time.Time, resolution time.Duration) ClockState {
	return c.update(device, func(k *clock) { k.observe(sent, arrived, resolution, false) })
}

// ObserveMeasured takes the time of a measurement, from a message that does not say when it was sent. That may be a
// stored reading, so an offset above two minutes counts only once several agree on it to the second. Until the device
// has shown seconds, the returned offset reaches to the end of the minute.
func (c *Clocks) ObserveMeasured(device string, measured, arrived time.Time) ClockState {
	sample, resolution := arrived.Sub(measured), time.Minute
	s := c.update(device, func(k *clock) {
		if k.Seconds = k.Seconds || measured.Second() != 0; k.Seconds {
			resolution = 0
		}
		expected := min((sample-k.Known.Offset).Abs(), (sample-k.Pending.Offset).Abs()) <= jitter
		mayBeStored := sample.Abs() > wrongClock
		if expected || k.Seconds || !mayBeStored {
			k.observe(measured, arrived, resolution, mayBeStored)
		}
	})
	if s.Offset != nil && sample > *s.Offset {
		*s.Offset = min(sample, *s.Offset+resolution)
	}
	return s
}

func (c *Clocks) update(device string, change func(*clock)) ClockState {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all == nil {
		c.all = map[string]clock{}
	}
	k := c.all[device]
	change(&k)
	c.all[device] = k
	if c.path != "" && k.worthSaving(c.saved[device]) {
		c.saved = maps.Clone(c.all)
		if err := c.save(); err != nil {
			c.log.Warn("the offsets of device clocks were not saved", "err", err)
		}
	}
	return k.state()
}

// worthSaving spares the disk a write for each heartbeat.
func (c *clock) worthSaving(saved clock) bool {
	switch {
	case c.Known.Last.Sub(saved.Known.Last).Abs() > time.Hour, c.Seconds != saved.Seconds:
		return true
	case c.Known.Samples > 1 && (c.Known.Offset-saved.Known.Offset).Abs() > time.Second:
		return true
	case min(c.Pending.Samples, confirmSamples) != min(saved.Pending.Samples, confirmSamples):
		return true
	}
	// A stopped clock gives a new estimate with every message.
	return (c.Known.Offset-saved.Known.Offset).Abs() > maxCorrection ||
		(c.Pending.Offset-saved.Pending.Offset).Abs() > maxCorrection
}

func (c *Clocks) save() error {
	raw, err := json.Marshal(c.all)
	if err != nil {
		return err
	}
	return renameio.WriteFile(c.path, raw, 0o600, renameio.WithTempDir(filepath.Dir(c.path)))
}
