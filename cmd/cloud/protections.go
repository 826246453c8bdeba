package main

import (
	"log/slog"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
)

// protections adds the browsers' certificates to c, and the check of what this node lacks. That goes by the
// configuration as it is now, so that an edit counts once the node runs with it.
func (f *file) protections(c *cluster.Config) error {
	installed, err := install.ReadNodeConfig(f.path)
	if err != nil {
		return err
	}
	c.Decisions = installed.Decisions
	root, err := install.NewPortalRoot(&c.Secrets)
	if err != nil {
		return err
	}
	c.Browsers, err = root.Serve(c.TLS.Certificates[0], time.Now)
	return err
}

// sealSecrets moves the secrets that were added in clear into the keystore, if the node has one.
func (f *file) sealSecrets(log *slog.Logger) error {
	key, err := f.Safe.Unattended(log)
	if err != nil {
		return err
	}
	if key == nil {
		return nil
	}
	files := []string{
		f.Secrets, f.CAKey, f.TLS.Key, f.GM.Key, f.GM.ExchangeKey, f.GM.CAKey,
		f.Hospital.TLS.Key, f.Regulator.Pseudonym.Key, f.SMS.Secret, f.LLM.Secret,
	}
	boot.Shelter(key, log, "", append(files, f.Payment.SecretFiles()...)...)
	return nil
}
