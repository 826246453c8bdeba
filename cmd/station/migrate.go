package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"xiangyi/cmd/internal/boot"
	"xiangyi/edge/credentials"
	stationkeys "xiangyi/edge/keystore"
	"xiangyi/edge/station"
	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

// This file has the keys of station.json that the manual does not show any more. A file that has them still opens.

// manualCredentials are those of a station that was set up without an enrolment code, as release 0.6 allowed. They are
// not converted at start, because only the county can issue an enrolled station's certificate, and the station may be
// offline. Enrolling it carries its secrets over, so that its records stay readable.
type manualCredentials struct {
	Site      protocol.Site `json:"site"`
	Name      string        `json:"name"`
	TLS       boot.TLSFiles `json:"tls"`
	Secrets   string        `json:"secrets" is:"file"`
	CountyKey string        `json:"countyKey" is:"file"`
}

// Migrate names the keystore, unless the configuration does, as release 0.6 required.
func (f *file) Migrate() {
	if f.Safe.File == "" {
		f.Safe.File = boot.StationKeystore(f.Papers, f.Secrets, string(f.Site))
	}
}

// moveManualKeystore takes the keystore along when a station with manualCredentials is given papers.
func (f *file) moveManualKeystore() error {
	before := boot.StationKeystore("", f.Secrets, string(f.Site))
	_, err := os.Stat(f.Safe.File)
	missing := errors.Is(err, fs.ErrNotExist)
	if f.Secrets == "" || !missing {
		return nil
	}
	raw, err := os.ReadFile(before)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(f.Safe.File), 0o700); err != nil {
		return err
	}
	if err := keystore.Write(f.Safe.File, raw); err != nil {
		return err
	}
	return stationkeys.Discard(before)
}

// isManual reports whether the station connects with manualCredentials.
func (f *file) isManual() bool { return f.Papers == "" && f.manualCredentials != manualCredentials{} }

// load gives c the credentials.
func (m *manualCredentials) load(c *station.Config) (err error) {
	c.Site, c.Name = m.Site, m.Name
	if c.TLS, err = m.TLS.Config(c.Key); err != nil {
		return err
	}
	if c.Secrets, err = boot.Secrets(m.Secrets, c.Key); err != nil {
		return err
	}
	c.CountyKey, err = boot.PublicKey(m.CountyKey)
	return err
}

func (m *manualCredentials) requireKeys(r *boot.Report) {
	r.Require("site", "secrets", "countyKey", "tls.ca", "tls.cert", "tls.key")
}

// checkFiles reads the files that are not in the keystore.
func (m *manualCredentials) checkFiles(r *boot.Report) {
	_, err := m.TLS.Config(nil)
	if !errors.Is(err, keystore.ErrShut) {
		r.Add("tls", err)
	}
	_, err = boot.Secrets(m.Secrets, nil)
	if !errors.Is(err, keystore.ErrShut) {
		r.Add("secrets", err)
	}
	_, err = boot.PublicKey(m.CountyKey)
	r.Add("countyKey", err)
}

// carryOver has an enrolment keep the secrets under which the station's records are encrypted.
func (m *manualCredentials) carryOver(c *credentials.Config, k *keystore.Key) error {
	if m.Secrets == "" {
		return nil
	}
	before, err := boot.Secrets(m.Secrets, k)
	if err != nil {
		return err
	}
	c.Before, c.Holds = &before, m.Site
	return nil
}

// applyToEnrolled refuses an enrolment for another site, and keeps the configured name.
func (m *manualCredentials) applyToEnrolled(c *station.Config) error {
	if m.Site != "" && m.Site != c.Site {
		return fmt.Errorf("configuration: site is %s, and this host was enrolled as %s: remove one of them", m.Site, c.Site)
	}
	if m.Name != "" {
		c.Name = m.Name
	}
	return nil
}

// retiredUpdates has no effect.
type retiredUpdates struct {
	// Release 0.6 copied the installed program into the programs' folder under this version; that folder's state names
	// the copy, which runs until a newer program is installed or fetched.
	Version string `json:"version"`
	Anchors string `json:"anchors"` // up to release 0.7, authorities whose updates needed no approval
}

// retiredBroker is the certificate that release 0.6 needed for TLS. It is still served, because devices trust it.
type retiredBroker struct {
	MQTTS pair `json:"mqtts"`
}
