package keystore

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"xiangyi/protocol/seal"
)

// Key is an open safe. A nil one is that of a box without a safe: its files lie in clear, readable by their owner alone. It is
// safe for concurrent use.
type Key struct {
	site    seal.Key
	before  *seal.Key          // of before the last change
	waiting []*seal.PrivateKey // newest first
}

// Format hides the key whatever the verb.
func (*Key) Format(s fmt.State, _ rune) { _, _ = io.WriteString(s, "(key of a safe)") }

// Bytes is the site's key, for Safe.With: to be kept in memory alone, by whoever starts this program again.
func (k *Key) Bytes() []byte { return bytes.Clone(k.site[:]) }

// OpenWaiting opens what was sealed to the safe's public key while it was shut. The error is seal.ErrOpen.
func (k *Key) OpenWaiting(sealed, aad []byte) (plain []byte, err error) {
	err = seal.ErrOpen
	for i := 0; i < len(k.waiting) && errors.Is(err, seal.ErrOpen); i++ {
		plain, err = seal.OpenFrom(k.waiting[i], sealed, aad)
	}
	return plain, err
}

// magic begins a file that lies in a safe, and large one that is over seal.MaxValue: a county's secrets grow with each person
// whose key is destroyed. No JSON or PEM text begins so.
var magic, large = []byte("XYSAFE1\x00"), []byte("XYSAFE2\x00")

// IsSealed reports whether a file's content needs a keystore.
func IsSealed(content []byte) bool {
	return bytes.HasPrefix(content, magic) || bytes.HasPrefix(content, large)
}

// Seal makes a file's content unreadable without the safe; of is its name in the folder, so that two files cannot change
// places.
func (k *Key) Seal(rand io.Reader, of string, content []byte) ([]byte, error) {
	if k == nil {
		return content, nil
	}
	begin, how := magic, seal.SealValue
	if len(content) > seal.MaxValue {
		begin, how = large, seal.Seal
	}
	sealed, err := how(k.site, rand, content, []byte(of))
	if err != nil {
		return nil, fmt.Errorf("safe: %w", err)
	}
	return append(bytes.Clone(begin), sealed...), nil
}

// Open is the inverse of Seal. Content that lies in clear is returned as it is: what was there before the safe goes on
// counting until it is sealed. Errors: ErrShut, seal.ErrOpen.
func (k *Key) Open(of string, content []byte) ([]byte, error) {
	if !IsSealed(content) {
		return content, nil
	}
	if k == nil {
		return nil, ErrShut
	}
	plain, err := openUnder(&k.site, of, content)
	if errors.Is(err, seal.ErrOpen) && k.before != nil {
		plain, err = openUnder(k.before, of, content)
	}
	return plain, err
}

func openUnder(site *seal.Key, of string, content []byte) ([]byte, error) {
	if sealed, is := bytes.CutPrefix(content, large); is {
		return seal.Open(*site, sealed, []byte(of))
	}
	return seal.OpenValue(*site, bytes.TrimPrefix(content, magic), []byte(of))
}

// ReadFile reads a file that lies in the safe, or in clear.
func (k *Key) ReadFile(path string) ([]byte, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	plain, err := k.Open(filepath.Base(path), raw)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return plain, nil
}

// WriteFile puts a file into the safe, in place of the one before.
func (k *Key) WriteFile(rand io.Reader, path string, content []byte) error {
	sealed, err := k.Seal(rand, filepath.Base(path), content)
	if err != nil {
		return err
	}
	return Write(path, sealed)
}

// Take seals those of some files that lie in clear, or under the key of before the last change. One that cannot be sealed is an
// error, and leaves none of the others in clear.
func (k *Key) Take(rand io.Reader, paths ...string) (failed error) {
	for _, path := range paths {
		if err := k.take(rand, path); err != nil {
			failed = errors.Join(failed, fmt.Errorf("put %s into the safe: %w", path, err))
		}
	}
	return failed
}

func (k *Key) take(rand io.Reader, path string) error {
	raw, err := os.ReadFile(path)
	if err != nil { // what was read of it must not take its place
		return err
	}
	name := filepath.Base(path)
	if _, err := openUnder(&k.site, name, raw); err == nil {
		return nil
	}
	plain, err := k.Open(name, raw)
	if err != nil {
		return err
	}
	return k.WriteFile(rand, path, plain)
}
