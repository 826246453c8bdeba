package main

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/internal/storeddata"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/sample"
	"xiangyi/protocol/care"
)

const (
	frozenSite = "v01"
	// certificateYears outlasts the tests: TLS reads the machine's clock, not the programs'.
	certificateYears = 200
)

// writeSample makes a sandbox county with sample data, and turns it into one that runs anywhere, alone.
func (f *freezer) writeSample(ctx context.Context) error {
	c, err := county.Open(county.Options{Dir: f.Dir, Nodes: 1})
	if err != nil {
		return err
	}
	var patients [2]care.ID
	err = c.Populate(func() (err error) {
		patients, err = sample.WriteSmall(ctx, c, democlock.Now().Add(-time.Minute))
		return err
	})
	if err = errors.Join(err, c.Close()); err != nil {
		return err
	}
	f.patients = map[string]care.ID{"doctor1": patients[0], "doctor2": patients[1]}
	f.manifest.Passwords = map[string]string{}
	for _, login := range []string{"doctor1", "doctor2", "finance", "supervisor"} {
		f.manifest.Passwords[login] = c.Plan.Account(login).Password
	}
	f.operatorPassword = c.Plan.Account("operator").Password

	err = f.editConfig("n1.json", storeddata.Node.Config, func(node map[string]any) {
		node["caKey"] = "trust/ca.key"
		delete(node, "demo")
		delete(node, "lectures")                             // names the machine's ffmpeg
		delete(node["payment"].(map[string]any), "unionpay") // its certificate expires
	})
	if err != nil {
		return err
	}
	for i, p := range []storeddata.Program{storeddata.Station, otherStation} {
		drive := filepath.Join("trust", p.Config+".drive") // so that a fixture's station starts without its county
		if err := c.AddKeyDrive(c.Plan.Stations[i].Site, filepath.Join(f.Dir, drive)); err != nil {
			return err
		}
		direct := func(station map[string]any) {
			station["county"] = []county.Address{c.Plan.Nodes[0].Stations}
			station["safe"] = map[string]any{"keys": []string{drive}}
		}
		if err := f.editConfig(p.Config, p.Config, direct); err != nil {
			return err
		}
	}
	return reissueCertificates(filepath.Join(f.Dir, "trust"), "n1", frozenSite, "v02")
}

// editConfig also makes the file's paths relative.
func (f *freezer) editConfig(from, to string, edit func(map[string]any)) error {
	text, err := os.ReadFile(filepath.Join(f.Dir, from))
	if err != nil {
		return err
	}
	var config map[string]any
	if err := json.Unmarshal(bytes.ReplaceAll(text, []byte(f.Dir+"/"), nil), &config); err != nil {
		return err
	}
	edit(config)
	if text, err = json.MarshalIndent(config, "", "  "); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(f.Dir, to), text, 0o600)
}

// reissueCertificates replaces the sandbox's authority, whose certificates last 90 days and whose key is not kept.
func reissueCertificates(dir string, holders ...string) error {
	write := func(name, kind string, der []byte) error {
		return os.WriteFile(filepath.Join(dir, name), pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}
	if err := write("ca.key", "PRIVATE KEY", private); err != nil {
		return err
	}
	ca := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "test county"},
		PublicKey:             key.Public(),
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageCertSign,
	}
	templates := map[string]*x509.Certificate{"ca": ca}
	for _, name := range holders {
		text, err := os.ReadFile(filepath.Join(dir, name+".pem"))
		if err != nil {
			return err
		}
		block, _ := pem.Decode(text)
		if block == nil {
			return fmt.Errorf("%s.pem holds no certificate", name)
		}
		leaf, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return err
		}
		leaf.AuthorityKeyId = nil
		templates[name] = leaf
	}
	for name, c := range templates {
		c.NotBefore, c.NotAfter = democlock.Now().Add(-time.Hour), time.Now().AddDate(certificateYears, 0, 0)
		der, err := x509.CreateCertificate(rand.Reader, c, ca, c.PublicKey, key)
		if err != nil {
			return err
		}
		if err := write(name+".pem", "CERTIFICATE", der); err != nil {
			return err
		}
	}
	return nil
}
