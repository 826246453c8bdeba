package ops

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

// The resources that a growing store uses up. Each of its tables holds a descriptor and a mapping.
const (
	Disk        = "disk"
	Descriptors = "descriptors" // RLIMIT_NOFILE
	Mappings    = "mappings"    // vm.max_map_count
)

const (
	// MinSamples is how many daily samples a forecast needs: a week, since weekends are quieter.
	MinSamples = 7
	maxSamples = 30

	maxDays = 36500 // also stands for a use that does not grow
)

// Resource is the use of something finite, and when it runs out at the present rate.
type Resource struct {
	Name  string `json:"name"`
	Used  uint64 `json:"used"`
	Limit uint64 `json:"limit"`
	Known bool   `json:"known"` // there are enough samples for Days
	Days  int    `json:"days"`
}

// RunsOutWithin is false while the rate is unknown.
func (r Resource) RunsOutWithin(days int) bool { return r.Known && r.Days <= days }

// FirstToRunOut is the resource with the fewest days left. It is not Known unless all are.
func (m Machine) FirstToRunOut() (first Resource) {
	for i, r := range m.Resources() {
		if !r.Known {
			return r
		}
		if i == 0 || r.Days < first.Days {
			first = r
		}
	}
	return first
}

// Resources lists those that the machine could measure.
func (m Machine) Resources() []Resource {
	if m.Capacity == nil {
		return nil
	}
	return *m.Capacity
}

// Forecast measures the resources hourly, and keeps one sample a day in a file.
type Forecast struct {
	dir  string
	disk DiskUsage
	now  func() time.Time
	log  *slog.Logger

	newest atomic.Pointer[[]Resource]
}

// DiskUsage measures a directory's disk in bytes. At the limit, routine writes are refused.
type DiskUsage func(dir string) (used, limit uint64, err error)

// NewForecast forecasts for the disk of a data directory, and keeps its samples there.
func NewForecast(dir string, disk DiskUsage, now func() time.Time, log *slog.Logger) *Forecast {
	return &Forecast{dir: dir, disk: disk, now: now, log: log}
}

const samplesName = "capacity.json"

type sample struct {
	At   time.Time         `json:"at"`
	Used map[string]uint64 `json:"used"`
}

// Run works until the context ends.
func (f *Forecast) Run(ctx context.Context) error {
	var samples []sample
	raw, err := os.ReadFile(filepath.Join(f.dir, samplesName))
	if err == nil {
		err = json.Unmarshal(raw, &samples)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		f.log.Warn("the capacity forecast begins again", "err", err)
		samples = nil
	}
	for {
		all := f.measure()
		samples = f.record(samples, all)
		for i := range all {
			all[i].forecast(samples)
		}
		f.newest.Store(&all)
		if err := protocol.Pause(ctx, time.Hour); err != nil {
			return err
		}
	}
}

// measure leaves out what cannot be read, such as /proc outside Linux.
func (f *Forecast) measure() (all []Resource) {
	if used, limit, err := f.disk(f.dir); err == nil {
		all = append(all, Resource{Name: Disk, Used: used, Limit: limit})
	}
	if open, err := os.ReadDir("/proc/self/fd"); err == nil {
		limit := numberAfter("/proc/self/limits", "Max open files")
		all = append(all, Resource{Name: Descriptors, Used: uint64(len(open)), Limit: limit})
	}
	if maps, err := os.ReadFile("/proc/self/maps"); err == nil {
		limit := numberAfter("/proc/sys/vm/max_map_count", "")
		all = append(all, Resource{Name: Mappings, Used: uint64(bytes.Count(maps, []byte{'\n'})), Limit: limit})
	}
	return slices.DeleteFunc(all, func(r Resource) bool { return r.Limit == 0 })
}

// numberAfter is 0 if the file, the label or the number is missing.
func numberAfter(path, label string) uint64 {
	raw, _ := os.ReadFile(path)
	_, rest, _ := bytes.Cut(raw, []byte(label))
	for word := range bytes.FieldsSeq(rest) {
		n, _ := strconv.ParseUint(string(word), 10, 64)
		return n
	}
	return 0
}

// record adds the day's sample. It drops samples from the future, which a wrong clock has left.
func (f *Forecast) record(samples []sample, all []Resource) []sample {
	now := f.now()
	samples = slices.DeleteFunc(samples, func(s sample) bool { return s.At.After(now.Add(24 * time.Hour)) })
	if len(samples) > 0 && now.Sub(samples[len(samples)-1].At) < 24*time.Hour {
		return samples
	}
	today := sample{now, map[string]uint64{}}
	for _, r := range all {
		today.Used[r.Name] = r.Used
	}
	samples = append(samples[max(0, len(samples)+1-maxSamples):], today)
	raw, err := json.Marshal(samples)
	if err == nil {
		err = keystore.Write(filepath.Join(f.dir, samplesName), raw)
	}
	if err != nil {
		f.log.Warn("the day's capacity sample is not saved", "err", err)
	}
	return samples
}

// forecast takes the median slope between all pairs of samples (Theil-Sen), so that a day with a test restore or a
// compaction does not set the rate.
func (r *Resource) forecast(samples []sample) {
	samples = slices.DeleteFunc(slices.Clone(samples), func(s sample) bool { return s.Used[r.Name] == 0 })
	if len(samples) < MinSamples {
		return
	}
	var slopes []float64
	for i, later := range samples {
		for _, earlier := range samples[:i] {
			growth := float64(later.Used[r.Name]) - float64(earlier.Used[r.Name])
			slopes = append(slopes, growth/(later.At.Sub(earlier.At).Hours()/24))
		}
	}
	slices.Sort(slopes)
	r.Known, r.Days = true, maxDays
	if perDay := slopes[len(slopes)/2]; r.Used >= r.Limit {
		r.Days = 0
	} else if perDay > 0 {
		r.Days = int(min(float64(r.Limit-r.Used)/perDay, maxDays))
	}
}
