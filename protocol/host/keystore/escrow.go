package keystore

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"xiangyi/protocol/seal"
)

// CountySlot is the name of the slot that the county's escrow key opens.
const CountySlot = "county"

// Slot finds a slot by its name.
func (s *Safe) Slot(name string) (Lock, bool) {
	at := slices.IndexFunc(s.Locks, func(l Lock) bool { return l.Name == name })
	if at < 0 {
		return Lock{}, false
	}
	return s.Locks[at], true
}

// Escrow adds or replaces the county's slot, bound to one host, and reports whether that changed anything.
func (s *Safe) Escrow(rand io.Reader, now time.Time, k *Key, county seal.PublicKey, host string) (bool, error) {
	slot := Lock{Name: CountySlot, Made: now, Public: county.Marshal(), Host: host}
	old, _ := s.Slot(CountySlot)
	if old.Salt != nil {
		return false, fmt.Errorf("safe: a passphrase is named %q: %w", CountySlot, ErrName)
	}
	if old.Host == host && slices.Equal(old.Public, slot.Public) {
		return false, nil
	}
	if err := slot.close(rand, &k.site); err != nil {
		return false, err
	}
	s.Locks = append(slices.DeleteFunc(s.Locks, func(l Lock) bool { return l.Name == CountySlot }), slot)
	return true, nil
}

// Open gives the site's key, for Safe.With. The error wraps ErrNoLock.
func (l *Lock) Open(o seal.Opener) ([]byte, error) {
	if !slices.Equal(l.Public, o.Public().Marshal()) {
		return nil, ErrNoLock
	}
	site, err := seal.OpenFrom(o, l.Key, l.about())
	if err != nil {
		return nil, fmt.Errorf("safe: lock %q: %w", l.Name, errors.Join(err, ErrNoLock))
	}
	return site, nil
}

// about is authenticated with the key, so that only who knows the key can bind a slot to another host.
func (l *Lock) about() []byte { return []byte(aboutKey + l.Name + l.Host) }
