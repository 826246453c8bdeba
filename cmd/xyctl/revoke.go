package main

import (
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// revokeKey puts a certificate on its authority's list: of a machine that was stolen, or a key that somebody may have copied.
func revokeKey(out io.Writer, args []string) error {
	var ca, caKey, certFile, list, since string
	var days int
	if err := options("keys revoke", args, func(f *flag.FlagSet) {
		f.StringVar(&ca, "ca", "", "")
		f.StringVar(&caKey, "ca-key", "", "")
		f.StringVar(&certFile, "cert", "", "")
		f.StringVar(&list, "list", "", "")
		f.StringVar(&since, "since", "", "")
		f.IntVar(&days, "days", 365, "")
	}); err != nil {
		return err
	}
	if ca == "" || caKey == "" || certFile == "" || list == "" || days < 1 || days > 36500 {
		return errors.New("--ca and --ca-key (the authority's), --cert (the one to take back) and --list are needed, and --days is 1 to 36500")
	}
	now := time.Now().UTC().Truncate(time.Second)
	from := now
	if since != "" {
		var err error
		if from, err = time.Parse(time.RFC3339, since); err != nil || from.After(now) {
			return errors.New("--since is a time that has been, such as 2031-03-01T08:00:00Z")
		}
	}
	a, err := authorityOf(ca, caKey)
	if err != nil {
		return err
	}
	cert, err := readCertificate(certFile)
	if err != nil {
		return err
	}
	if err := cert.TrustedAt(now, a.Cert); err != nil && !errors.Is(err, seal.ErrExpired) {
		return fmt.Errorf("%s: %w: its own authority takes it back", certFile, err)
	}
	before, err := revokedBy(list, a.Cert)
	if err != nil {
		return err
	}
	text, err := a.RevokeMore(before, now, now.AddDate(0, 0, days), seal.Revocation{Certificate: cert, Since: from})
	if err != nil {
		return err
	}
	if err := keystore.Write(list, text); err != nil { // nodes read it meanwhile
		return err
	}
	if err := os.Chmod(list, 0o644); err != nil {
		return err
	}
	return line(out, map[string]any{"list": list, "subject": cert.Subject(), "serial": cert.Serial(), "since": from, "next": now.AddDate(0, 0, days)})
}

// revokedBy is what an authority took back so far.
func revokedBy(file string, by seal.Certificate) (seal.Revocations, error) {
	raw, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return seal.Revocations{}, nil
	}
	if err != nil {
		return seal.Revocations{}, err
	}
	before, err := seal.ParseRevocations(raw, by)
	if err != nil {
		return before, fmt.Errorf("%s: %w", file, err)
	}
	return before, nil
}

func authorityOf(certFile, keyFile string) (a seal.Authority, err error) {
	a.Rand = rand.Reader
	if a.Cert, err = readCertificate(certFile); err != nil {
		return a, err
	}
	if a.Key, err = readKey(keyFile); err != nil {
		return a, err
	}
	if err := a.Cert.Belongs(a.Key); err != nil {
		return a, fmt.Errorf("%s and %s: %w", certFile, keyFile, err)
	}
	return a, nil
}
