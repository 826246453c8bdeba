// Package timefile keeps a site's last trusted time across restarts. The newest record cannot serve alone: one
// written under a clock that was ahead would put the right clock in doubt at every start.
package timefile

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/protocol"
)

const (
	name = "last-time"
	// withdrawnName holds the latest time that was saved and then corrected. Records up to it were written ahead.
	withdrawnName = "withdrawn-time"
	// unconfirmedName holds the last trusted time while the site runs on a later one that nobody has confirmed.
	unconfirmedName = "unconfirmed-time"
	// heardName holds when a station last heard its county.
	heardName = "heard-time"
	// interval is how old the file may be. Records written since then cover the rest.
	interval = 5 * time.Minute
	// maxLag is how far a record may be ahead of the file without having been written under a wrong clock.
	maxLag = time.Hour
	// firstYear precedes every release. An earlier time is that of a clock that was never set.
	firstYear = 2024
)

// Last is the last trusted time before this start. newest is the time of the site's newest record, or zero; clock is
// the machine's. With an error it goes by newest alone. Zero means that no time is known.
func Last(dir string, newest, clock time.Time) (time.Time, error) {
	last, err := read(dir, newest, clock)
	if last.Year() < firstYear {
		return time.Time{}, err
	}
	return last, err
}

func read(dir string, newest, clock time.Time) (time.Time, error) {
	if trusted, err := load(dir, unconfirmedName); err == nil {
		return trusted, nil
	}
	saved, err := load(dir, name)
	if errors.Is(err, fs.ErrNotExist) {
		return newest, nil
	}
	if err != nil {
		return newest, fmt.Errorf("read the last trusted time: %w", err)
	}
	withdrawn, _ := load(dir, withdrawnName) // usually absent
	doubted := newest.After(clock) || newest.Before(withdrawn.Add(maxLag))
	futureDated := newest.Sub(saved) > maxLag && doubted
	if futureDated || newest.Before(saved) {
		return saved, nil
	}
	return newest, nil
}

func load(dir, file string) (time.Time, error) {
	raw, err := os.ReadFile(filepath.Join(dir, file))
	if err != nil {
		return time.Time{}, err
	}
	at, err := time.Parse(time.RFC3339, strings.TrimSpace(string(raw)))
	if err != nil {
		return time.Time{}, fmt.Errorf("%s holds no time", file)
	}
	return at, nil
}

// Save replaces the file. It is not synced: Last falls back to the newest record.
func Save(dir string, at time.Time) error {
	before, _ := load(dir, name) // absent or torn, it withdraws nothing
	withdrawn, _ := load(dir, withdrawnName)
	if before.Sub(at) > maxLag && before.After(withdrawn) {
		if err := store(dir, withdrawnName, before); err != nil {
			return err
		}
	}
	return store(dir, name, at)
}

// Hold makes Last give trusted, whatever is saved or recorded afterwards, so that a restart confirms no date. Zero ends
// that.
func Hold(dir string, trusted time.Time) error {
	if !trusted.IsZero() {
		return store(dir, unconfirmedName, trusted)
	}
	err := os.Remove(filepath.Join(dir, unconfirmedName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Heard is what SaveHeard saved last, or zero.
func Heard(dir string) time.Time {
	at, _ := load(dir, heardName) // absent or torn, it tells nothing
	return at
}

// SaveHeard keeps when a station last heard its county.
func SaveHeard(dir string, at time.Time) error { return store(dir, heardName, at) }

func store(dir, file string, at time.Time) error {
	path := filepath.Join(dir, file)
	if err := os.WriteFile(path+".new", []byte(at.UTC().Format(time.RFC3339)+"\n"), 0o600); err != nil {
		return fmt.Errorf("save the last trusted time: %w", err)
	}
	if err := os.Rename(path+".new", path); err != nil {
		return fmt.Errorf("save the last trusted time: %w", err)
	}
	return nil
}

// Keep saves the site's time until the context ends: once an interval, and within a second of a correction. now gives
// zero while there is nothing to save.
func Keep(ctx context.Context, dir string, now func() time.Time, log *slog.Logger) error {
	var saved time.Time
	for {
		at := now().Round(0)
		stale := at.Sub(saved) >= interval || saved.Sub(at) > time.Minute
		if stale && !at.IsZero() {
			saved = at
			if err := Save(dir, at); err != nil {
				log.Warn("a restart will reckon from the newest record", "err", err)
			}
		}
		if err := protocol.Pause(ctx, protocol.UntilTick(time.Second)); err != nil {
			return err
		}
	}
}
