package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/edge/credentials"
	"xiangyi/edge/station"
	"xiangyi/edge/unlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/keystore"
	"xiangyi/replication/link"
)

// tunnelKeyFile is a clear copy of gm.key, without which a locked station could not reach its county. The key opens
// the tunnel alone: inside it, TLS says who is who.
func (f *file) tunnelKeyFile() string {
	return filepath.Join(filepath.Dir(f.Safe.File), "gm-unlock.key")
}

// network is how the station reaches the county.
func (f *file) network(gm boot.GM, k *keystore.Key, log *slog.Logger) (*link.Network, error) {
	tunnel, err := gm.Road(k)
	if err != nil {
		return nil, err
	}
	boot.KeepRenewals(tunnel, filepath.Join(f.Dir, "gm-renewed.pem"), log)
	return &link.Network{Tunnel: tunnel, File: filepath.Join(f.Dir, "addresses.json")}, nil
}

// findKey opens the keystore with a key that this host has. One from a key drive or the TPM counts as an unlock, and
// one that the program left in memory does not.
func (f *file) findKey(locked *keystore.Safe, log *slog.Logger) *keystore.Key {
	if key := boot.Remembered(locked); key != nil {
		return key
	}
	key := f.Safe.Find(locked)
	if key == nil {
		return nil
	}
	if err := unlock.Note(f.Safe.File, stations.Unlock{At: time.Now(), Method: stations.ByKey}); err != nil {
		log.Error("the county will not hear of this unlock", "err", err)
	}
	return key
}

// countyAsker is nil if a locked station cannot reach the county.
func (f *file) countyAsker(log *slog.Logger) *unlock.Asker {
	gm := f.GM
	if raw, _ := os.ReadFile(gm.Key); keystore.IsSealed(raw) { // one that was put there since the last start is not
		gm.Key = f.tunnelKeyFile()
	}
	road, err := f.network(gm, nil, log)
	if err != nil {
		log.Warn("the county is not asked to unlock this station", "err", err)
		return nil
	}
	return &unlock.Asker{Keystore: f.Safe.File, County: f.County, Road: road, Log: log}
}

// unlockHost keeps an open station ready for the county's unlock.
func (f *file) unlockHost(c *station.Config) (*unlock.Host, error) {
	h := &unlock.Host{Keystore: f.Safe.File, TLS: c.TLS, Road: c.Road, Address: screen.Address{Name: f.Name}}
	h.Rebind = c.Keystore.Escrow
	h.Proven = func() error {
		c.Keystore.EscrowOpened()
		return nil
	}
	var err error
	if c.Papers != nil {
		w, _ := c.Papers.Welcome()
		h.Roots, h.Address.Name = w.Roots, cmp.Or(f.Name, w.Name)
	} else if h.Roots, err = os.ReadFile(f.TLS.CA); err != nil {
		return nil, fmt.Errorf("root certificate: %w", err)
	}
	return h, f.copyTunnelKey(c.Key)
}

func (f *file) copyTunnelKey(k *keystore.Key) error {
	if f.GM.Port == 0 {
		if err := os.Remove(f.tunnelKeyFile()); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	key, err := k.ReadFile(f.GM.Key)
	if err != nil {
		return err
	}
	return keystore.Write(f.tunnelKeyFile(), key)
}

// checkInAtJoin lets the county unlock a station that was enrolled from the command line, at its first start.
func (f *file) checkInAtJoin(ctx context.Context, opened station.Opened, p *credentials.Papers, road link.Road) error {
	uplink, err := p.TLS()
	if err != nil {
		return err
	}
	h, err := f.unlockHost(&station.Config{Opened: opened, Papers: p, TLS: uplink, Road: road})
	if err != nil {
		return err
	}
	county := f.County
	if len(county) == 0 {
		county = p.County()
	}
	if err := h.Renew(county, time.Now()); err != nil {
		return err
	}
	for try := 0; ; try++ {
		err := h.CheckIn(ctx, county, time.Now())
		if _, refused := protocol.AsRefusal(err); err == nil || refused || try == joinTries {
			return err
		}
		if err := protocol.Pause(ctx, time.Second); err != nil {
			return err
		}
	}
}
