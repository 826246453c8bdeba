package attach

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/edge/broker"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/host/keystore"
)

// Declared is a device of the configuration file.
type Declared struct {
	equipment.Setting
	Credential broker.Device // of an MQTT instrument; only a verifier of its secret is recorded
}

// Setup is what a host knows of its devices without its records.
type Setup struct {
	Declared []Declared // with distinct names
	File     string     // of the Snapshot
	Snapshot Snapshot   // with which the station was opened

	CertFile, KeyFile string // the broker's; empty: they are not recorded
}

// Declares reports whether the configuration file has a device.
func (s *Setup) Declares(name care.ID) bool {
	return slices.ContainsFunc(s.Declared, func(d Declared) bool { return d.Name == name })
}

// Keeper reconciles a Setup with the station's records. All exported fields are required.
type Keeper struct {
	Setup
	Site   protocol.Site
	Engine *care.Engine
	Store  protocol.Store
	Level  func() bool // the store has all that the county has for this station
	Rand   io.Reader
	Log    *slog.Logger

	verifiers map[care.ID]string // of the declared secrets; each costs a password hash
	identity  equipment.BrokerIdentity
}

const keepInterval = 2 * time.Second

// Run returns nil when the station has to open again with other settings.
func (k *Keeper) Run(ctx context.Context) error {
	for reported := ""; ; {
		changed, err := k.reconcile(ctx)
		if changed {
			return nil
		}
		if err != nil && ctx.Err() == nil && err.Error() != reported {
			k.Log.Warn("the device settings are not on record yet", "err", err)
			reported = err.Error()
		}
		if err := protocol.Pause(ctx, keepInterval); err != nil {
			return err
		}
	}
}

func (k *Keeper) reconcile(ctx context.Context) (changed bool, err error) {
	level := k.Level() // before the read, which then has what made it so
	recorded, err := readSettings(ctx, k.Store, k.Site)
	if err != nil {
		return false, err
	}
	for _, s := range k.unrecorded(recorded, level) {
		if err := k.do(ctx, equipment.Configure, equipment.Configuration{Device: s}); err != nil {
			return false, fmt.Errorf("record device %s: %w", s.Name, err)
		}
	}
	if recorded, err = readSettings(ctx, k.Store, k.Site); err != nil {
		return false, err
	}
	if changed, err = k.saveSnapshot(recorded); err != nil {
		return false, err
	}
	adopted, err := k.keepIdentity(ctx, level && anyMQTT(recorded))
	return changed || adopted, err
}

func readSettings(ctx context.Context, store protocol.Store, site protocol.Site) (all map[care.ID]equipment.Setting, err error) {
	err = store.View(ctx, func(r protocol.Reader) error {
		all, err = equipment.Settings(r, site)
		return err
	})
	return all, err
}

func anyMQTT(recorded map[care.ID]equipment.Setting) bool {
	for _, s := range recorded {
		if s.Use == equipment.MQTTInstrument && !s.Removed {
			return true
		}
	}
	return false
}

// unrecorded lists what this host knows and its records do not.
func (k *Keeper) unrecorded(recorded map[care.ID]equipment.Setting, level bool) (out []equipment.Setting) {
	for _, name := range k.Snapshot.Declared {
		if !k.Declares(name) && !recorded[name].Removed {
			out = append(out, equipment.Setting{Name: name, Removed: true})
		}
	}
	for _, s := range k.Snapshot.Devices { // from release 0.7, or the store was lost
		if _, known := recorded[s.Name]; !known && !k.Declares(s.Name) {
			out = append(out, s)
		}
	}
	if !level { // the record may be on its way
		return out
	}
	for _, d := range k.Declared {
		if d.Credential.HasCredential() {
			d.Verifier = k.verifier(&d, recorded[d.Name].Verifier)
		}
		fits := equipment.Configuration{Device: d.Setting}.Check() == nil
		if fits && !sameSetting(d.Setting, recorded[d.Name]) {
			out = append(out, d.Setting)
		}
	}
	return out
}

// verifier keeps the recorded one while it fits the declared secret.
func (k *Keeper) verifier(d *Declared, recorded string) string {
	if k.verifiers == nil {
		k.verifiers = map[care.ID]string{}
	}
	if k.verifiers[d.Name] == "" {
		if k.verifiers[d.Name] = recorded; !broker.Verifies(recorded, d.Credential.Secret) {
			k.verifiers[d.Name] = broker.NewVerifier(k.Rand, d.Credential.Secret)
		}
	}
	return k.verifiers[d.Name]
}

// sameSetting ignores who recorded a setting, and when.
func sameSetting(a, b equipment.Setting) bool {
	a.Site, a.By, a.At, a.Rest = b.Site, b.By, b.At, b.Rest
	x, errA := protocol.Encode(&a)
	y, errB := protocol.Encode(&b)
	return errA == nil && errB == nil && bytes.Equal(x, y)
}

// saveSnapshot reports whether the station runs with other devices than it saved.
func (k *Keeper) saveSnapshot(recorded map[care.ID]equipment.Setting) (changed bool, err error) {
	var next Snapshot
	for _, d := range k.Declared {
		next.Declared = append(next.Declared, d.Name)
	}
	for _, name := range slices.Sorted(maps.Keys(recorded)) {
		if s := recorded[name]; !s.Removed && !k.Declares(name) {
			next.Devices = append(next.Devices, s)
		}
	}
	running := slices.DeleteFunc(slices.Clone(k.Snapshot.Devices), func(s equipment.Setting) bool { return k.Declares(s.Name) })
	changed = !slices.EqualFunc(running, next.Devices, sameSetting)
	if !changed && slices.Equal(next.Declared, k.Snapshot.Declared) {
		return false, nil
	}
	raw, err := json.Marshal(next)
	if err != nil {
		return false, fmt.Errorf("encode the device settings: %w", err)
	}
	if err := keystore.Write(k.File, raw); err != nil {
		return false, fmt.Errorf("save the device settings: %w", err)
	}
	k.Snapshot = next
	return changed, nil
}

func (k *Keeper) do(ctx context.Context, action protocol.ActionName, in any) error {
	input, err := protocol.Encode(in)
	if err != nil {
		return err
	}
	_, err = k.Engine.Do(ctx, care.Request{Actor: care.Machine("equipment"), Name: action, Input: input})
	return err
}
