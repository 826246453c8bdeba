package intake

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/devices/driver"
	"xiangyi/devices/profile"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Waiting is a folder of what instruments said while the station's safe was shut,
// one file each, sealed to the safe's public key. Whoever copies it has nothing, and
// the station itself cannot read it before somebody opens the safe.
type Waiting struct {
	Dir  string
	To   seal.PublicKey
	Rand io.Reader

	mu   sync.Mutex
	last uint64 // number of the newest; 0: not looked up yet
}

// waits is one of them.
type waits struct {
	Published *said               `json:"published,omitempty"`
	Measured  *vitalsigns.Message `json:"measured,omitempty"`
	Raw       []byte              `json:"raw,omitempty"` // what it was measured from
}

const (
	aboutWaiting = "xiangyi waiting 1"
	waitingEnd   = ".waits"
	damagedEnd   = ".damaged"
)

// put keeps one. When it returns nil, it is on this disk.
func (w *Waiting) put(one waits) error {
	raw, err := json.Marshal(one)
	if err != nil {
		return fmt.Errorf("keep what waits: %w", err)
	}
	sealed, err := seal.SealTo(w.To, w.Rand, raw, []byte(aboutWaiting))
	if err != nil {
		return fmt.Errorf("keep what waits: %w", err)
	}
	name, err := w.next()
	if err == nil {
		err = keystore.Write(name, sealed)
	}
	if err != nil {
		return fmt.Errorf("keep what waits: %w", err)
	}
	return nil
}

// next names the next file: they are taken in the order in which they came, whatever the
// clock did meanwhile. What was damaged keeps its number.
func (w *Waiting) next() (string, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.last == 0 {
		if err := os.MkdirAll(w.Dir, 0o700); err != nil {
			return "", err
		}
		entries, err := os.ReadDir(w.Dir)
		if err != nil {
			return "", err
		}
		for _, e := range entries {
			var n uint64
			if _, err := fmt.Sscanf(e.Name(), "%d", &n); err == nil {
				w.last = max(w.last, n)
			}
		}
	}
	w.last++
	return filepath.Join(w.Dir, fmt.Sprintf("%012d", w.last)+waitingEnd), nil
}

// names lists the files, oldest first.
func (w *Waiting) names() ([]string, error) {
	entries, err := os.ReadDir(w.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var names []string
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), waitingEnd) {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// Count is how many wait.
func (w *Waiting) Count() int {
	names, err := w.names()
	if err != nil {
		return 0
	}
	return len(names)
}

// Take brings all that waits into the record, oldest first and with its own time. It is
// called before anything new is taken. What was damaged stays aside for somebody who can
// mend it; nothing behind it waits.
func (w *Waiting) Take(ctx context.Context, k *keystore.Key, in *Intake, ports *Measured) error {
	names, err := w.names()
	if err != nil {
		return fmt.Errorf("take what waits: %w", err)
	}
	for _, name := range names {
		path := filepath.Join(w.Dir, name)
		one, err := w.open(k, path)
		if errors.Is(err, seal.ErrOpen) {
			in.Log.Error("what an instrument said while the safe was shut cannot be read, and is kept", "file", path+damagedEnd)
			if err := os.Rename(path, path+damagedEnd); err != nil {
				return fmt.Errorf("take what waits: %w", err)
			}
			continue
		}
		if err == nil && one.Published != nil {
			err = in.take(ctx, *one.Published)
		} else if err == nil && one.Measured != nil {
			err = ports.commit(ctx, *one.Measured, one.Raw)
		}
		if err == nil {
			err = os.Remove(path) // it is in the record, and comes only once if this fails
		}
		if err != nil {
			return fmt.Errorf("take what waits: %w", err)
		}
	}
	if len(names) > 0 {
		in.Log.Info("what instruments said while the safe was shut is in the record", "count", len(names))
	}
	return nil
}

func (w *Waiting) open(k *keystore.Key, path string) (one waits, err error) {
	sealed, err := os.ReadFile(path)
	if err != nil {
		return one, err
	}
	raw, err := k.OpenWaiting(sealed, []byte(aboutWaiting))
	if err != nil {
		return one, err
	}
	if json.Unmarshal(raw, &one) != nil {
		return one, seal.ErrOpen
	}
	return one, nil
}

// Keeper takes what instruments say while the station's safe is shut.
type Keeper struct {
	Line
	Measured // of instruments at ports; it has no Engine
	*Waiting

	Profiles   map[care.ID]*profile.Profile // as Config has them
	OnCritical func()                       // is told of a critical reading before it is stored; may be nil

	streams streams
}

// Run keeps what is published until the context ends. A full disk is waited for: the broker has
// what was not kept.
func (k *Keeper) Run(ctx context.Context) error {
	s := &subscriber{line: k.Line, now: k.Now, take: func(ctx context.Context, m said) error {
		k.soundIfCritical(k.published(m))
		return k.insist(ctx, waits{Published: &m})
	}}
	return s.run(ctx)
}

// Take keeps a measurement. It is what a registry tells.
func (k *Keeper) Take(ctx context.Context, m driver.Measurement) error {
	msg := k.message(m)
	if len(msg.Readings) == 0 {
		return nil
	}
	raw, err := json.Marshal(m)
	if err != nil {
		return fmt.Errorf("intake: %w", err)
	}
	k.soundIfCritical(msg.Readings)
	return k.insist(ctx, waits{Measured: &msg, Raw: raw})
}

func (k *Keeper) insist(ctx context.Context, one waits) error {
	for {
		err := k.put(one)
		if err == nil {
			return nil
		}
		t := time.NewTimer(time.Second)
		select {
		case <-ctx.Done():
			t.Stop()
			return errors.Join(ctx.Err(), err)
		case <-t.C:
		}
	}
}
