package attach

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/host/keystore"
)

// keepIdentity lets instruments go on trusting the broker after a replacement. A new host takes over the recorded
// certificate. Once a host's certificate has been on record, its files count, so an operator can replace them.
func (k *Keeper) keepIdentity(ctx context.Context, mayRecord bool) (adopted bool, err error) {
	if k.CertFile == "" {
		return false, nil
	}
	var recorded equipment.BrokerIdentity
	err = k.Store.View(ctx, func(r protocol.Reader) error {
		recorded, err = equipment.BrokerIdentityOf(r, k.Site)
		return err
	})
	if err != nil {
		return false, err
	}
	if err := k.loadIdentity(); err != nil {
		return false, fmt.Errorf("read the MQTT certificate: %w", err)
	}
	mark := k.CertFile + ".recorded"
	_, err = os.Stat(mark)
	isNew := errors.Is(err, fs.ErrNotExist)
	switch {
	case recorded.Certificate == k.identity.Certificate:
		if isNew {
			return false, keystore.Write(mark, nil)
		}
	case isNew && recorded.Certificate != "":
		if err := k.adopt(&recorded); err != nil {
			return false, fmt.Errorf("take over the MQTT certificate: %w", err)
		}
		return true, nil
	case mayRecord:
		return false, k.do(ctx, equipment.KeepBrokerIdentity, k.identity)
	}
	return false, nil
}

func (k *Keeper) loadIdentity() error {
	if k.identity.Certificate != "" {
		return nil
	}
	cert, err := os.ReadFile(k.CertFile)
	if err != nil {
		return err
	}
	key, err := os.ReadFile(k.KeyFile)
	if err != nil {
		return err
	}
	k.identity.Certificate, k.identity.Key = string(cert), string(key)
	return nil
}

// adopt removes the certificate first. After a power cut the station then makes a new pair, and adopts again.
func (k *Keeper) adopt(v *equipment.BrokerIdentity) error {
	if _, err := tls.X509KeyPair([]byte(v.Certificate), []byte(v.Key)); err != nil {
		return err
	}
	if err := os.RemoveAll(k.CertFile); err != nil {
		return err
	}
	if err := keystore.Write(k.KeyFile, []byte(v.Key)); err != nil {
		return err
	}
	return keystore.Write(k.CertFile, []byte(v.Certificate))
}
