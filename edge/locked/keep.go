package locked

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/profile"
	"xiangyi/devices/registry"
	"xiangyi/edge/broker"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// The broker acknowledges a message when it lies on its own disk, sealed under a key that was drawn for this one time and
// lies beside it, sealed to the safe. What it had not handed on when the power went, or when the safe was opened, is
// fetched by Collect.

const (
	brokerDir   = "mqtt-"
	brokerKey   = "key"
	brokerStore = "store"
	aboutBroker = "xiangyi waiting broker 1"
)

// retryTime is between two tries to begin: a port may still be taken by what ran before.
const retryTime = 2 * time.Second

// keep takes what instruments say until the context ends.
func (r *room) keep(ctx context.Context) {
	for ctx.Err() == nil {
		if err := r.listen(ctx); ctx.Err() == nil {
			r.Log.Error("instruments are not heard while the safe is shut; tried again", "err", err)
			protocol.Pause(ctx, retryTime)
		}
	}
}

func (r *room) listen(ctx context.Context) error {
	k := &intake.Keeper{Waiting: r.waiting, Measured: intake.Measured{Terminals: r.Terminals, Boot: uint64(r.Now().UnixMilli()), Now: r.Now}}
	profiles, err := registry.Models(r.Models)
	if err != nil {
		return err
	}
	k.OnCritical, k.Profiles = r.criticalReading, map[care.ID]*profile.Profile{}
	for device, model := range r.DeviceModels {
		if k.Profiles[device], err = intake.MQTTProfile(profiles, device, model); err != nil {
			return err
		}
	}
	ports, err := registry.New(registry.Config{Profiles: profiles, Placed: r.Instruments, Tell: k.Take, Now: r.Now, Zone: care.Zone, Log: r.Log,
		Clocks: driver.LoadClocks(r.Dir, r.Log), Critical: intake.Critical})
	if err != nil {
		return err
	}
	dir, key, err := r.newDir()
	if err != nil {
		return err
	}
	b, line, err := intake.Open(broker.Config{Site: r.Site, Dir: filepath.Join(dir, brokerStore), Key: key, Listen: r.MQTT, TLS: r.MQTTS,
		Devices: r.Devices, Log: r.Log}, r.Rand)
	if err != nil {
		return errors.Join(err, os.RemoveAll(dir)) // nothing came
	}
	defer b.Close()
	k.Line = line
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 2)
	go func() { ended <- ports.Run(ctx) }()
	go func() { ended <- k.Run(ctx) }()
	err = <-ended
	cancel()
	return errors.Join(err, <-ended)
}

// newDir makes a folder for the broker, and its key.
func (r *room) newDir() (dir string, key []byte, err error) {
	key = make([]byte, 32)
	if _, err := io.ReadFull(r.Rand, key); err != nil {
		return "", nil, err
	}
	sealed, err := seal.SealTo(r.waiting.To, r.Rand, key, []byte(aboutBroker))
	if err == nil {
		err = os.MkdirAll(r.waiting.Dir, 0o700)
	}
	if err == nil {
		dir, err = os.MkdirTemp(r.waiting.Dir, brokerDir)
	}
	if err == nil {
		err = keystore.Write(filepath.Join(dir, brokerKey), sealed)
	}
	return dir, key, err
}

// Collect hands on what the brokers of shut stations had acknowledged and not handed on. It is called before the station
// takes what waits. What cannot be read is said and kept: the station opens all the same.
func Collect(ctx context.Context, w *intake.Waiting, k *keystore.Key, site protocol.Site, log *slog.Logger) error {
	entries, err := os.ReadDir(w.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), brokerDir) {
			continue
		}
		dir := filepath.Join(w.Dir, e.Name())
		if err := collect(ctx, w, k, site, dir, log); ctx.Err() != nil {
			return ctx.Err()
		} else if err != nil {
			log.Error("what instruments said while the safe was shut is not read, and is kept", "dir", dir, "err", err)
		}
	}
	return err
}

// collectTime is how long one broker may take to hand on what it has.
const collectTime = 30 * time.Second

func collect(ctx context.Context, w *intake.Waiting, k *keystore.Key, site protocol.Site, dir string, log *slog.Logger) error {
	sealed, err := os.ReadFile(filepath.Join(dir, brokerKey))
	if errors.Is(err, fs.ErrNotExist) {
		return os.RemoveAll(dir) // the power went before it began
	}
	if err != nil {
		return err
	}
	key, err := k.OpenWaiting(sealed, []byte(aboutBroker))
	if err != nil {
		return err
	}
	b, line, err := intake.Open(broker.Config{Site: site, Dir: filepath.Join(dir, brokerStore), Key: key, Listen: "127.0.0.1:0", Log: log}, w.Rand)
	if err != nil {
		return err
	}
	defer b.Close()
	left, err := b.Left()
	if err == nil && left > 0 {
		err = empty(ctx, w, b, line)
	}
	if err != nil {
		return err // the folder stays: it may hold readings
	}
	b.Close()
	if _, err := os.Stat(broker.Unread(filepath.Join(dir, brokerStore))); err == nil {
		return errors.New("the disk spoilt some of it")
	}
	return os.RemoveAll(dir)
}

// empty waits until a broker has handed on everything.
func empty(ctx context.Context, w *intake.Waiting, b *broker.Broker, line intake.Line) error {
	ctx, cancel := context.WithTimeout(ctx, collectTime)
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		ended <- (&intake.Keeper{Line: line, Waiting: w, Measured: intake.Measured{Now: time.Now}}).Run(ctx)
	}()
	defer func() { cancel(); <-ended }()
	for {
		if left, err := b.Left(); err != nil || left == 0 {
			return err
		}
		if protocol.Pause(ctx, 10*time.Millisecond) != nil {
			return fmt.Errorf("the broker did not hand on what it has in %v", collectTime)
		}
	}
}
