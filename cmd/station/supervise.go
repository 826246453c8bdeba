package main

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/version"
	"xiangyi/edge/station"
	"xiangyi/edge/update"
	"xiangyi/protocol/release"
)

// updates is the part of the configuration that says where programs stand.
type updates struct {
	retiredUpdates
	Home  string `json:"home" is:"file"` // empty: "programs" in the data directory
	Ready int    `json:"readySeconds"`
	Good  int    `json:"goodSeconds"`
	Look  int    `json:"lookSeconds"`
}

// config is what the running station needs to know; a supervisor told it its version.
func (u *updates) config(dir string) (station.Updates, error) {
	out := station.Updates{Home: u.home(dir), Version: release.Version(os.Getenv(update.Version)), Look: seconds(u.Look, askTime)}
	if out.Version == "" {
		return station.Updates{}, nil
	}
	if own, err := os.Executable(); err == nil {
		out.Built = update.BuildTime(own)
	}
	return out, out.Version.Check()
}

func (u *updates) home(dir string) string { return cmp.Or(u.Home, filepath.Join(dir, "programs")) }

// watched reports whether a supervisor may take a failed readiness check for a bad update.
func (u *updates) watched(dir string) bool {
	if os.Getenv(update.Version) == "" {
		return false
	}
	state, err := (&update.Home{Dir: u.home(dir)}).State()
	return u.Home != "" || err != nil || state.Trial != nil
}

// prepare readies the programs' folder.
func (u *updates) prepare(home *update.Home) error {
	own, err := os.Executable()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(home.Dir, 0o700); err != nil {
		return err
	}
	return home.Adopt(release.VersionOf(version.Release), own, time.Now())
}

const (
	readyTime = 2 * time.Minute // a large store opens in seconds
	goodTime  = 10 * time.Minute
	lookTime  = 2 * time.Second
	askTime   = 30 * time.Second // between two looks at what the county wants
)

// supervise runs the station's right version, and changes it.
func supervise(ctx context.Context, path string, log *slog.Logger) error {
	var f file
	if err := boot.Load(path, &f); err != nil {
		return boot.Explain(err, path, check)
	}
	if f.Dir == "" {
		return run(ctx, path, log) // which says what is missing
	}
	home := &update.Home{Dir: f.Updates.home(f.Dir)}
	if err := f.Updates.prepare(home); err != nil && f.Updates.Home != "" {
		return fmt.Errorf("first version: %w", err)
	} else if err != nil {
		log.Error("the station runs without remote updates", "err", err)
		return run(ctx, path, log)
	}
	defer boot.ProvideMemory(log)()
	s := update.Supervisor{Home: home, Start: update.Starter(home, "-config", path), Ready: update.ReadyAt(f.Ops),
		ReadyTime: seconds(f.Updates.Ready, readyTime), GoodTime: seconds(f.Updates.Good, goodTime), Look: lookTime, Now: time.Now, Log: log}
	return s.Run(ctx)
}

func seconds(n int, otherwise time.Duration) time.Duration {
	if n > 0 {
		return time.Duration(n) * time.Second
	}
	return otherwise
}
