// Package boot is what the programs share to begin: configuration files, keys,
// certificates, logs, and an orderly end.
package boot

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/asn1"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"os/signal"
	"path/filepath"
	"reflect"
	"syscall"

	"xiangyi/cmd/internal/version"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Load reads a configuration file into v. A name that v does not know is an
// error: a misspelt setting must not be silently the default.
func Load(path string, v any) error {
	if err := load(nil, path, v); err != nil {
		return err
	}
	here(filepath.Dir(path), reflect.ValueOf(v).Elem())
	migrate(v)
	return nil
}

// Look reads what v knows of a configuration file, and passes over the rest.
func Look(path string, v any) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("configuration: %w", err)
	}
	if err := decode(path, raw, v, false); err != nil {
		return err
	}
	here(filepath.Dir(path), reflect.ValueOf(v).Elem())
	return nil
}

// here makes the names of files in a configuration count from the folder in which it lies, wherever its reader was started: two
// programs that read it mean the same files. A setting that names files is marked so: `is:"file"`.
func here(dir string, v reflect.Value) {
	if v.Kind() != reflect.Struct {
		return
	}
	for i := range v.NumField() {
		f, file := v.Field(i), v.Type().Field(i).Tag.Get("is") == "file"
		switch {
		case f.Kind() == reflect.Struct:
			here(dir, f)
		case f.Kind() == reflect.Slice && f.Type().Elem().Kind() == reflect.Struct:
			for n := range f.Len() {
				here(dir, f.Index(n))
			}
		case file && f.Kind() == reflect.Slice:
			for n := range f.Len() {
				f.Index(n).SetString(from(dir, f.Index(n).String()))
			}
		case file:
			f.SetString(from(dir, f.String()))
		}
	}
}

func from(dir, name string) string {
	if name == "" || filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(dir, name)
}

func load(k *keystore.Key, path string, v any) error {
	raw, err := k.ReadFile(path)
	if err != nil {
		return fmt.Errorf("configuration: %w", err)
	}
	return decode(path, raw, v, true)
}

// Origin checks an address under which a host is reached: a scheme and a host,
// nothing after. Empty is none.
func Origin(address string) (string, error) {
	u, err := url.Parse(address)
	if address != "" && (err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || u.String() != u.Scheme+"://"+u.Host) {
		return "", fmt.Errorf("configuration: %q is no address such as https://health.example", address)
	}
	return address, nil
}

// TLSFiles names the files of a certificate.
type TLSFiles struct {
	CA   string `json:"ca" is:"file"`
	Cert string `json:"cert" is:"file"`
	Key  string `json:"key" is:"file"`
}

// Config makes the mutual TLS of a site: its own certificate, and the county's
// root for whoever it talks to. The key may lie in the safe; k is nil without one.
func (f TLSFiles) Config(k *keystore.Key) (*tls.Config, error) {
	chain, err := os.ReadFile(f.Cert)
	if err != nil {
		return nil, fmt.Errorf("certificate: %w", err)
	}
	key, err := k.ReadFile(f.Key)
	if err != nil {
		return nil, fmt.Errorf("certificate: %w", err)
	}
	cert, err := tls.X509KeyPair(editorText(chain), editorText(key))
	if err != nil {
		return nil, fmt.Errorf("certificate %s: %w", f.Cert, err)
	}
	root, err := os.ReadFile(f.CA)
	if err != nil {
		return nil, fmt.Errorf("root certificate: %w", err)
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(editorText(root)) {
		return nil, fmt.Errorf("root certificate %s: none in it", f.CA)
	}
	return &tls.Config{Certificates: []tls.Certificate{cert}, RootCAs: pool, ClientCAs: pool,
		ClientAuth: tls.RequireAndVerifyClientCert, MinVersion: tls.VersionTLS13}, nil
}

// PublicKey reads an SM2 public key: its point in hexadecimal, or a PEM public key or certificate.
func PublicKey(path string) (seal.PublicKey, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return seal.PublicKey{}, fmt.Errorf("county key: %w", err)
	}
	if block, _ := pem.Decode(bytes.TrimSpace(editorText(text))); block != nil {
		key, err := pemPublicKey(block)
		if err != nil {
			return key, fmt.Errorf("county key %s: %w", path, err)
		}
		return key, nil
	}
	b, err := hex.DecodeString(string(bytes.Join(bytes.Fields(editorText(text)), nil)))
	if err != nil {
		return seal.PublicKey{}, fmt.Errorf("county key %s: %w", path, err)
	}
	return seal.ParsePublicKey(b)
}

func pemPublicKey(block *pem.Block) (seal.PublicKey, error) {
	if block.Type == "CERTIFICATE" {
		cert, err := seal.ParseCertificate(pem.EncodeToMemory(block))
		return cert.Public(), err
	}
	var info struct { // SubjectPublicKeyInfo; ParsePublicKey checks the curve
		Algorithm asn1.RawValue
		Point     asn1.BitString
	}
	if _, err := asn1.Unmarshal(block.Bytes, &info); err != nil {
		return seal.PublicKey{}, fmt.Errorf("this %s is not a public key: xyctl keys public prints one", block.Type)
	}
	return seal.ParsePublicKey(info.Point.Bytes)
}

// Final is an end that no restart mends: the program's status is FinalStatus, on which the
// units do not start it again.
type Final struct{ Cause error }

// FinalStatus is what a program ends with when a person must do something first.
const FinalStatus = 3

func (f Final) Error() string { return f.Cause.Error() }

// Unwrap gives the cause.
func (f Final) Unwrap() error { return f.Cause }

// Main runs a program: -config names its file, -v says more. It ends with the
// context, at an interrupt or at a failure, and with a status that says which.
func Main(name string, run func(ctx context.Context, config string, log *slog.Logger) error) {
	config := flag.String("config", name+".json", "configuration file")
	verbose := flag.Bool("v", false, "say more")
	showVersion := flag.Bool("version", false, "print the version and exit")
	flag.Parse()
	if *showVersion {
		fmt.Println(name, version.String())
		return
	}
	level := slog.LevelInfo
	if *verbose {
		level = slog.LevelDebug
	}
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: level}))
	if err := NoDumps(); err != nil {
		log.Warn("a crash may leave this program's memory on the disk: set LimitCORE=0", "err", err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, *config, log)
	told := ctx.Err() != nil
	stop()
	if err != nil && !(told && errors.Is(err, context.Canceled)) {
		if errors.Is(err, syscall.ENOSPC) {
			err = fmt.Errorf("disk full: %w", err)
		}
		log.Error(name+" ends", "err", err)
		if final := (Final{}); errors.As(err, &final) {
			os.Exit(FinalStatus)
		}
		os.Exit(1)
	}
}
