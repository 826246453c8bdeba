package keystore

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"time"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"xiangyi/protocol/internal/kdfcost"
	"xiangyi/protocol/seal"
)

// Stretch says how a passphrase becomes a key: argon2id. Without salt the lock has no passphrase.
type Stretch struct {
	Salt   []byte `json:"salt,omitempty"`
	Memory uint32 `json:"memory,omitempty"` // KiB
	Passes uint32 `json:"passes,omitempty"`
}

// Each guess of whoever copied the safe costs this much: about half a second of a station's box, which pays it once for each
// power cut. It is what RFC 9106 advises where memory is short.
const (
	memory = 64 << 10
	passes = 3
)

var usual = kdfcost.Effective(seal.Cost{Memory: memory, Passes: passes})

// Bounds of what a safe's file may ask for: one that was tampered with must not take all memory.
const (
	mostMemory = 256 << 10
	mostPasses = 32
)

// ShortestPassphrase is in characters; two words and a number have more.
const ShortestPassphrase = 10

// ErrShort refuses a passphrase that a machine guesses in a day.
var ErrShort = errors.New("a passphrase has at least 10 characters, not all the same: take some words that nobody would say together")

func newStretch(rand io.Reader) (Stretch, error) {
	s := Stretch{Salt: make([]byte, 16), Memory: usual.Memory, Passes: usual.Passes}
	if _, err := io.ReadFull(rand, s.Salt); err != nil {
		return Stretch{}, fmt.Errorf("draw a salt: %w", err)
	}
	return s, nil
}

// holder makes the key pair that a passphrase stands for. So a lock can be made anew without the passphrase.
func (s Stretch) holder(text string) (*seal.PrivateKey, error) {
	if len(s.Salt) < 16 || s.Memory > mostMemory || s.Passes < 1 || s.Passes > mostPasses {
		return nil, errors.New("safe: a lock is damaged")
	}
	secret := seal.Stretch(norm.NFKC.String(text), s.Salt, seal.Cost{Passes: s.Passes, Memory: s.Memory}) // keyboards write one character in several ways
	defer clear(secret[:])
	return seal.PairOf(secret[:], "xiangyi passphrase")
}

// AddPassphrase adds a lock that a passphrase opens. It refuses a weak one with ErrShort.
func (s *Safe) AddPassphrase(rand io.Reader, now time.Time, k *Key, name, text string) error {
	if weak(text) {
		return ErrShort
	}
	stretch, err := newStretch(rand)
	if err != nil {
		return err
	}
	l := Lock{Name: name, Made: now, Stretch: stretch}
	holder, err := l.holder(text)
	if err != nil {
		return err
	}
	l.Public = holder.Public().Marshal()
	return s.add(rand, k, l)
}

func weak(text string) bool {
	text = norm.NFKC.String(text)
	if utf8.RuneCountInString(text) < ShortestPassphrase {
		return true
	}
	seen := map[rune]bool{}
	for _, r := range text {
		seen[r] = true
	}
	return len(seen) < 5
}

// OpenWithPassphrase tries a passphrase on each lock that has one. Errors: ErrWrong.
func (s *Safe) OpenWithPassphrase(text string) (*Key, error) {
	for i := range s.Locks {
		l := &s.Locks[i]
		if l.Salt == nil {
			continue
		}
		holder, err := l.holder(text)
		if err != nil {
			return nil, err
		}
		if bytes.Equal(holder.Public().Marshal(), l.Public) {
			return s.open(holder, l)
		}
	}
	return nil, ErrWrong
}

// HasPassphrase reports whether somebody at a screen can open the safe.
func (s *Safe) HasPassphrase() bool {
	for i := range s.Locks {
		if s.Locks[i].Salt != nil {
			return true
		}
	}
	return false
}
