package keystore

import (
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/seal"
)

var (
	// ErrWrong is returned for a passphrase that opens none of the locks.
	ErrWrong = errors.New("this passphrase does not open the safe")
	// ErrNoLock is returned for a key to which the safe has no lock.
	ErrNoLock = errors.New("the safe has no lock for this key")
	// ErrShut is returned for a file that lies in a safe which is not open.
	ErrShut = errors.New("it lies in the safe, and the safe is shut")
	// ErrLast refuses to take the last lock away: nobody could open the safe any more.
	ErrLast = errors.New("this is the safe's last lock: add another one first")
	// ErrName refuses a second lock of one name, and one without.
	ErrName = errors.New("each lock has a name of its own")
)

// Safe is a site's, shut. It holds nothing that anybody could use. It is not for concurrent use.
type Safe struct {
	Made  time.Time `json:"made"`
	Locks []Lock    `json:"locks"`
	Staff Staff     `json:"staff,omitzero"`
	// Waiting is the public key to which is sealed what comes while the safe is shut.
	Waiting []byte `json:"waiting"`
	// Private are its other half and those of the pairs before it, newest first, under the site's key.
	Private []byte `json:"private"`
	// Before is the site's key of before the last change of keys, under the present one: files that were not sealed anew
	// yet open by it.
	Before []byte `json:"before,omitempty"`
}

// Lock is the site's key as one holder can open it.
type Lock struct {
	Name   string    `json:"name"` // as people call it: 石医生, drawer, county
	Made   time.Time `json:"made"`
	Public []byte    `json:"public"` // of the holder
	Key    []byte    `json:"key"`    // the site's, sealed to it
	// Host is the station host for which alone the county opens this slot.
	Host string `json:"host,omitempty"`
	Stretch
}

const (
	aboutKey     = "xiangyi safe key 1\x00"
	aboutPrivate = "xiangyi safe private 1"
	aboutBefore  = "xiangyi safe before 1"
)

// New makes a safe that has no lock yet, and opens it.
func New(rand io.Reader, now time.Time) (*Safe, *Key, error) {
	s := &Safe{Made: now}
	k, err := s.draw(rand, nil)
	return s, k, err
}

// draw makes the next keys of a safe. What waits for an older pair is still opened.
func (s *Safe) draw(rand io.Reader, older []*seal.PrivateKey) (*Key, error) {
	waiting, err := seal.NewPrivateKey(rand)
	if err != nil {
		return nil, fmt.Errorf("safe: %w", err)
	}
	k := &Key{waiting: append([]*seal.PrivateKey{waiting}, older...)}
	if _, err := io.ReadFull(rand, k.site[:]); err != nil {
		return nil, fmt.Errorf("safe: %w", err)
	}
	var text []byte
	for _, w := range k.waiting {
		one, err := w.MarshalPEM()
		if err != nil {
			return nil, fmt.Errorf("safe: %w", err)
		}
		text = append(text, one...)
	}
	s.Waiting = waiting.Public().Marshal()
	s.Private, err = seal.Seal(k.site, rand, text, []byte(aboutPrivate))
	return k, err
}

// Load reads a safe.
func Load(path string) (*Safe, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("safe: %w", err)
	}
	s := &Safe{}
	if err := json.Unmarshal(raw, s); err != nil || len(s.Locks) == 0 {
		return nil, fmt.Errorf("safe %s is damaged: put back a copy of it; any from before the last lock was changed will do", path)
	}
	return s, nil
}

// Save writes a safe in place of the one before, whole or not at all. One without a lock is refused.
func (s *Safe) Save(path string) error {
	if len(s.Locks) == 0 {
		return fmt.Errorf("safe %s: %w", path, ErrLast)
	}
	raw, err := json.MarshalIndent(s, "", "  ")
	if err == nil {
		err = Write(path, raw)
	}
	if err != nil {
		return fmt.Errorf("safe %s: %w", path, err)
	}
	return nil
}

// AddKey adds a lock that the holder of a public key opens.
func (s *Safe) AddKey(rand io.Reader, now time.Time, k *Key, name string, holder seal.PublicKey) error {
	return s.add(rand, k, Lock{Name: name, Made: now, Public: holder.Marshal()})
}

func (s *Safe) add(rand io.Reader, k *Key, l Lock) error {
	l.Name = strings.TrimSpace(l.Name)
	if l.Name == "" || slices.ContainsFunc(s.Locks, func(other Lock) bool { return other.Name == l.Name }) {
		return fmt.Errorf("safe: %w", ErrName)
	}
	if err := l.close(rand, &k.site); err != nil {
		return err
	}
	s.Locks = append(s.Locks, l)
	return nil
}

func (l *Lock) close(rand io.Reader, site *seal.Key) error {
	holder, err := seal.ParsePublicKey(l.Public)
	if err == nil {
		l.Key, err = seal.SealTo(holder, rand, site[:], l.about())
	}
	if err != nil {
		return fmt.Errorf("safe: lock %q: %w", l.Name, err)
	}
	return nil
}

// Remove takes a lock away and changes the site's key, since who had the lock may know it. The files beside the safe are
// sealed anew with the key that it returns; until then they open by it all the same.
func (s *Safe) Remove(rand io.Reader, k *Key, name string) (*Key, error) {
	rest := slices.DeleteFunc(slices.Clone(s.Locks), func(l Lock) bool { return l.Name == name })
	switch {
	case len(rest) == len(s.Locks):
		return nil, fmt.Errorf("safe: there is no lock %q", name)
	case len(rest) == 0:
		return nil, fmt.Errorf("safe: %w", ErrLast)
	}
	next, err := s.draw(rand, k.waiting)
	if err != nil {
		return nil, err
	}
	next.before = &k.site
	for i := range rest {
		if err := rest[i].close(rand, &next.site); err != nil {
			return nil, err
		}
	}
	staff := slices.Clone(s.Staff.Slots)
	for i := range staff {
		if err := staff[i].close(rand, &next.site); err != nil {
			return nil, err
		}
	}
	before, err := seal.Seal(next.site, rand, k.site[:], []byte(aboutBefore))
	if err != nil {
		return nil, err
	}
	s.Locks, s.Staff.Slots, s.Before = rest, staff, before
	return next, nil
}

// Open opens the safe with a key that one of its locks is for. Errors: ErrNoLock, or the hardware's.
func (s *Safe) Open(o seal.Opener) (*Key, error) {
	public := o.Public().Marshal()
	for i := range s.Locks {
		if l := &s.Locks[i]; public != nil && slices.Equal(l.Public, public) {
			return s.open(o, l)
		}
	}
	return nil, ErrNoLock
}

func (s *Safe) open(o seal.Opener, l *Lock) (*Key, error) {
	site, err := seal.OpenFrom(o, l.Key, l.about())
	if err != nil || len(site) != seal.KeySize {
		return nil, fmt.Errorf("safe: lock %q: %w", l.Name, errors.Join(err, ErrNoLock))
	}
	return s.With(site)
}

// With opens the safe with the site's key itself, as Bytes gave it.
func (s *Safe) With(site []byte) (*Key, error) {
	if len(site) != seal.KeySize {
		return nil, ErrNoLock
	}
	k := &Key{site: seal.Key(site)}
	text, err := seal.Open(k.site, s.Private, []byte(aboutPrivate))
	if err != nil {
		return nil, ErrNoLock
	}
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		waiting, err := seal.ParsePrivateKey(pem.EncodeToMemory(block))
		if err != nil {
			return nil, fmt.Errorf("safe: %w", err)
		}
		k.waiting = append(k.waiting, waiting)
	}
	if s.Before != nil {
		before, err := seal.Open(k.site, s.Before, []byte(aboutBefore))
		if err != nil || len(before) != seal.KeySize {
			return nil, fmt.Errorf("safe: the key of before: %w", seal.ErrOpen)
		}
		k.before = (*seal.Key)(before)
	}
	return k, nil
}

// WaitingKey is the public key to which is sealed what comes while the safe is shut.
func (s *Safe) WaitingKey() (seal.PublicKey, error) { return seal.ParsePublicKey(s.Waiting) }
