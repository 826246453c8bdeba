package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/devices/registry"
	"xiangyi/edge/enrolpage"
	stationkeys "xiangyi/edge/keystore"
	"xiangyi/edge/locked"
	"xiangyi/edge/station"
	"xiangyi/edge/unlock"
	"xiangyi/protocol/care"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// open unlocks the station's keystore, or makes it. A locked one waits for the county, a key or a sign-in.
func (f *file) open(ctx context.Context, log *slog.Logger) (station.Opened, error) {
	if err := f.Safe.CheckKeys(); err != nil {
		return station.Opened{}, err
	}
	if err := f.moveManualKeystore(); err != nil {
		return station.Opened{}, fmt.Errorf("move the keystore: %w", err)
	}
	ks, err := stationkeys.Open(stationkeys.Config{
		Path:        f.Safe.File,
		Credentials: f.sealable(f.Papers, f.Secrets),
		Others:      f.sealable(f.TLS.Key, f.GM.Key),
		Unlock: func(locked *keystore.Safe) (*keystore.Key, error) {
			if key := f.findKey(locked, log); key != nil {
				return key, nil
			}
			return f.withAttached(log).wait(ctx, locked, log)
		},
		Now:  time.Now,
		Rand: rand.Reader,
		Log:  log,
	})
	if err != nil {
		return station.Opened{}, err
	}
	boot.Remember(ks.Key(), log)
	return station.Opened{Safe: ks.Safe(), Key: ks.Key(), Keystore: ks}, nil
}

// sealable leaves out a key that the MQTT broker also uses, since that serves while the station is locked.
func (f *file) sealable(paths ...string) []string {
	return slices.DeleteFunc(paths, func(path string) bool { return path == "" || path == f.MQTTS.Key })
}

// escrowAtEnrolment saves a new keystore with the county's slot, before anything is sealed under it.
func escrowAtEnrolment(ks *stationkeys.Keystore, w enrol.Welcome) error {
	county, err := seal.ParsePublicKey(w.Own.Escrow)
	if err != nil {
		return fmt.Errorf("the county's escrow key: %w", err)
	}
	uplink, err := x509.ParseCertificate(w.Certificate)
	if err != nil {
		return err
	}
	if err := ks.Escrow(county, escrow.HostID(uplink)); err != nil {
		return err
	}
	ks.SealOthers()
	return nil
}

// pageTLS is nil if the key cannot be stored. The open station then shows its uplink's.
func (f *file) pageTLS(log *slog.Logger) *tls.Config {
	c, err := enrolpage.PageIdentity(rand.Reader, filepath.Join(filepath.Dir(f.Safe.File), "pages.json"))
	if err != nil {
		log.Error("other computers cannot reach this station by TLS while it is locked", "err", err)
	}
	return c
}

// wait is the station while its safe is shut.
func (f *file) wait(ctx context.Context, closed *keystore.Safe, log *slog.Logger) (*keystore.Key, error) {
	site, err := store.Owner(f.Dir)
	if err != nil {
		return nil, err
	}
	c := locked.Config{Doors: enrolpage.Doors{Kiosk: f.Kiosk, Desk: f.Desk, Ops: f.Ops, Pages: f.pageTLS(log)}, Safe: closed,
		Find: func() *keystore.Key { return f.Safe.Find(closed) }, Site: cmp.Or(f.Site, site), Place: f.Name, Dir: f.Dir,
		MQTT: f.MQTT, Models: f.Models, Terminals: map[care.ID]care.ID{}, Now: time.Now, Rand: rand.Reader, Log: log}
	c.Keystore, c.County = f.Safe.File, f.countyAsker(log)
	c.Address, c.DeviceModels = unlock.Address(f.Safe.File), map[care.ID]string{}
	c.Place = cmp.Or(c.Place, c.Address.Name)
	c.GuardKiosk = func(h http.Handler) http.Handler { return f.Panel.Only(h, station.Elsewhere, log) }
	if !f.Updates.watched(f.Dir) { // a supervisor would roll a good update back while the doctor is away
		c.NotReady = errors.New("the keystore is locked")
	}
	if c.MQTTS, err = f.brokerCertificate(); err != nil {
		return nil, err
	}
	for _, d := range f.Devices {
		c.Devices = append(c.Devices, d.broker())
		if d.Model != "" {
			c.DeviceModels[care.ID(d.Name)] = d.Model
		}
	}
	for _, i := range f.Instruments {
		c.Instruments = append(c.Instruments, registry.Placed{Device: i.Name, Model: i.Model, Address: i.Port, Calibrated: i.Calibrated})
		c.Terminals[care.ID(i.Name)] = i.Terminal
	}
	return locked.Wait(ctx, c)
}
