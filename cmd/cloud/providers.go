package main

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/payment/adapters"
	"xiangyi/cloud/connect/sms"
	"xiangyi/protocol/host/keystore"
)

// providers adds the payment and SMS providers to c.
func (f *file) providers(c *cluster.Config, key *keystore.Key) (err error) {
	read := func(path string) ([]byte, error) {
		raw, err := key.ReadFile(path)
		if e, ok := errors.AsType[*fs.PathError](err); ok {
			err = fmt.Errorf("want a readable file: %w", e.Err) // the "path" may be the secret itself
		}
		return raw, err
	}
	if c.SMS, err = sms.Open(f.SMS, read); err != nil {
		return err
	}
	if c.SMS != nil && f.SMSDir != "" {
		return errors.New("sms and smsDir exclude each other: remove smsDir to send real messages")
	}
	if c.Payment.Providers, err = adapters.Open(f.Payment, read); err != nil {
		return err
	}
	if c.Payment.National, err = adapters.OpenNational(f.Payment, read); err != nil {
		return err
	}
	if len(c.Payment.Providers) > 0 && f.Payment.Listen == "" {
		return errors.New("payment.listen: is required")
	}
	c.Payment.Listen, c.Payment.URL = f.Payment.Listen, strings.TrimSuffix(f.Payment.URL, "/")
	c.Payment.ReturnURL = c.Phone.Address
	return nil
}
