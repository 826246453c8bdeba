package boot

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Safe is the part of a configuration that says where a machine's secrets lie while its power is off. Without it they lie in
// clear, readable by their owner alone.
type Safe struct {
	File string `json:"file" is:"file"`
	// Keys are patterns of files in which the key of a lock may lie, such as "/media/*/*/xiangyi.pem": a USB drive.
	Keys []string `json:"keys" is:"file"`
}

// Where systemd puts what it decrypted for this program (LoadCredentialEncrypted, with the box's TPM), and a folder in memory
// that a restart of the program leaves and a power cut does not.
const (
	credentials = "CREDENTIALS_DIRECTORY"
	memory      = "RUNTIME_DIRECTORY"
	credential  = "xiangyi-key"
	remembered  = "site-key"
)

// ErrNobodyOpens means that no key lies where the configuration looks for one.
var ErrNobodyOpens = errors.New("the safe is shut, and no key lies where \"safe.keys\" says, nor in a credential \"xiangyi-key\" of systemd: plug in the key drive")

// CheckKeys refuses a malformed pattern, which Find would pass over.
func (s *Safe) CheckKeys() error {
	for _, pattern := range s.Keys {
		if _, err := filepath.Match(pattern, ""); err != nil {
			return fmt.Errorf("configuration: safe.keys: %q is no pattern of files: %w", pattern, err)
		}
	}
	return nil
}

// Load reads the safe; nil when the configuration names none.
func (s *Safe) Load() (*keystore.Safe, error) {
	if err := s.CheckKeys(); err != nil {
		return nil, err
	}
	if s.File == "" {
		return nil, nil
	}
	return keystore.Load(s.File)
}

// Find opens a safe with a key that lies where this machine finds it; nil: none does.
func (s *Safe) Find(shut *keystore.Safe) *keystore.Key {
	if k := Remembered(shut); k != nil {
		return k
	}
	var files []string
	if dir := os.Getenv(credentials); dir != "" {
		files = append(files, filepath.Join(dir, credential))
	}
	for _, pattern := range s.Keys {
		found, err := filepath.Glob(pattern)
		if err == nil {
			files = append(files, found...)
		}
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			continue // it is not there now
		}
		holder, err := seal.ParsePrivateKey(text)
		if err != nil {
			continue
		}
		if k, err := shut.Open(holder); err == nil {
			return k
		}
	}
	return nil
}

// Remembered is the key that Remember kept, or nil.
func Remembered(shut *keystore.Safe) *keystore.Key {
	dir := os.Getenv(memory)
	if dir == "" {
		return nil
	}
	raw, err := os.ReadFile(filepath.Join(dir, remembered))
	if err != nil {
		return nil
	}
	k, _ := shut.With(raw) // nil for another keystore's
	return k
}

// Remember keeps the site's key in memory for the next start of this program, after an update or a crash: nobody has to come for
// that. Where systemd gives no such folder, nothing is kept.
func Remember(k *keystore.Key, log *slog.Logger) {
	dir := os.Getenv(memory)
	if dir == "" {
		return
	}
	if err := RememberIn(dir, k); err != nil {
		log.Warn("the safe has to be opened again after a restart, too", "err", err)
	}
}

// RememberIn is Remember for a program that will be started with MemoryEnv(dir).
func RememberIn(dir string, k *keystore.Key) error {
	return keystore.Write(filepath.Join(dir, remembered), k.Bytes())
}

// MemoryEnv is the environment entry that names a program's folder for Remember.
func MemoryEnv(dir string) string { return memory + "=" + dir }

// ProvideMemory gives child processes a folder for Remember where systemd does not, until the returned function runs.
func ProvideMemory(log *slog.Logger) (forget func()) {
	if os.Getenv(memory) != "" {
		return func() {}
	}
	dir, err := os.MkdirTemp("/dev/shm", "xiangyi-")
	if err == nil {
		err = os.Setenv(memory, dir)
	}
	if err != nil {
		log.Warn("the keystore has to be unlocked again after an update or a crash", "err", err)
	}
	return func() { _ = os.RemoveAll(dir) } // otherwise it goes with the power
}

// Secret lists the files that belong into a machine's safe. Its papers are made when the county lets it in, and need not be
// there yet; whatever else its configuration names must be. With an error come those that are there.
func Secret(papers string, named ...string) (files []string, err error) {
	if papers != "" {
		if _, missing := os.Stat(papers); !errors.Is(missing, fs.ErrNotExist) {
			files = append(files, papers)
		}
	}
	for _, path := range named {
		if path == "" {
			continue
		}
		if _, missing := os.Stat(path); errors.Is(missing, fs.ErrNotExist) {
			err = errors.Join(err, fmt.Errorf("the configuration names %s, which belongs into the safe, and no such file is there: put it there, or take its name out", path))
			continue
		}
		files = append(files, path)
	}
	return files, err
}

// Shelter seals what still lies in clear beside a machine's safe. The machine works all the same where it cannot.
func Shelter(k *keystore.Key, log *slog.Logger, papers string, named ...string) {
	files, err := Secret(papers, named...)
	if err = errors.Join(err, k.Take(rand.Reader, files...)); err != nil {
		log.Error("a secret may still lie in clear beside the safe: whoever copies this disk has it", "err", err)
	}
}

// Unattended opens the safe of a machine at whose screen nobody stands; nil without an error: it has none.
func (s *Safe) Unattended(log *slog.Logger) (*keystore.Key, error) {
	shut, err := s.Load()
	if shut == nil || err != nil {
		return nil, err
	}
	k := s.Find(shut)
	if k == nil {
		return nil, ErrNobodyOpens
	}
	Remember(k, log)
	return k, nil
}
