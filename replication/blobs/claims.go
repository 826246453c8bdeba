package blobs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"
)

const (
	// releaseGrace protects a blob that was just confirmed for a record which is not yet committed, and so has no claim.
	releaseGrace = 24 * time.Hour
	// SweepAfter is how long a blob stays that nothing names, and how long a deleted blob's backup copy stays.
	SweepAfter = 30 * 24 * time.Hour
)

// claims is a blob's file in owners. At most one field is set.
type claims struct {
	Owners  [][]byte  `json:"owners,omitempty"`
	Unnamed time.Time `json:"unnamed,omitzero"` // since when the sweep has found no owner
	Deleted time.Time `json:"deleted,omitzero"`
}

// claimsOf gives an unreadable file as an owner that is never destroyed, which keeps the blob; mu is held.
func (s *Store) claimsOf(name string) (c claims, err error) {
	b, err := s.shelf.read(in(owners, name), name)
	if missing(err) {
		return c, nil
	}
	if err != nil {
		return c, fmt.Errorf("blobs: %w", err)
	}
	if json.Unmarshal(b, &c) != nil || len(c.Owners) == 0 && c.Unnamed.IsZero() && c.Deleted.IsZero() {
		return claims{Owners: [][]byte{{}}}, nil
	}
	return c, nil
}

func (s *Store) saveClaims(name string, c claims) error {
	b, err := json.Marshal(c)
	if err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	if err := s.shelf.write(in(owners, name), name, b); err != nil {
		return err
	}
	return s.shelf.sync(in(owners, name))
}

// Claim notes durably that an owner refers to a blob, which need not be here yet. It lets Release find the blob after
// the ref was destroyed with its record. The owner is stored in clear, and has 1 to 90 bytes.
func (s *Store) Claim(ref Ref, owner string) error {
	name := s.blobName(ref)
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.claimsOf(name)
	if err != nil || slices.ContainsFunc(c.Owners, func(o []byte) bool { return string(o) == owner }) {
		return err
	}
	return s.saveClaims(name, claims{Owners: append(c.Owners, []byte(owner))})
}

// Release deletes the claimed blobs whose owners are all destroyed, and gives the bytes freed. The caller has claimed
// for every owner that exists. Blobs that are pinned or were read in the last day stay.
func (s *Store) Release(destroyed func(owner string) (bool, error)) (freed int64, err error) {
	return Span{store: s}.Release(destroyed)
}

// Release is Store.Release within the span.
func (span Span) Release(destroyed func(owner string) (bool, error)) (freed int64, err error) {
	s := span.store
	err = span.eachName(context.Background(), owners, func(name string) error {
		var c claims
		err := s.locked(func() (err error) { c, err = s.claimsOf(name); return err })
		if err != nil || len(c.Owners) == 0 {
			return err
		}
		for _, owner := range c.Owners {
			if len(owner) == 0 {
				return nil
			}
			if gone, err := destroyed(string(owner)); !gone || err != nil {
				return err
			}
		}
		return s.locked(func() error {
			now, err := s.claimsOf(name)
			if err != nil || len(now.Owners) != len(c.Owners) { // claimed again meanwhile
				return err
			}
			return s.delete(name, releaseGrace, &freed)
		})
	})
	return freed, err
}

// Sweep deletes the blobs that have had no owner at any sweep for SweepAfter, and were not used in that time. The caller
// has claimed for every owner that exists, and knows of no record that is still to come.
func (s *Store) Sweep(ctx context.Context) (freed int64, err error) {
	return Span{store: s}.Sweep(ctx)
}

// Sweep is Store.Sweep within the span.
func (span Span) Sweep(ctx context.Context) (freed int64, err error) {
	s := span.store
	err = span.eachName(ctx, heads, func(name string) error {
		return s.locked(func() error {
			c, err := s.claimsOf(name)
			switch {
			case err != nil || len(c.Owners) > 0:
				return err
			case c.Unnamed.IsZero():
				return s.saveClaims(name, claims{Unnamed: s.opts.Now()})
			case s.opts.Now().Sub(c.Unnamed) < SweepAfter:
				return nil
			}
			return s.delete(name, SweepAfter, &freed)
		})
	})
	return freed, err
}

// SweepUnsent is the sweep of a station, whose other blobs are evicted. It deletes the own blobs that the county does
// not hold, that were not used for SweepAfter, and that are not among those which named gives. named is called only if
// there are such blobs.
func (s *Store) SweepUnsent(ctx context.Context, named func() ([]Ref, error)) (freed int64, err error) {
	var keep map[string]bool
	stale := func(name string) bool {
		e, err := s.entry(name)
		return err == nil && e.flags == flagOwn && s.opts.Now().Sub(e.used) >= SweepAfter
	}
	err = Span{store: s}.eachName(ctx, heads, func(name string) error {
		s.mu.Lock()
		candidate := stale(name)
		s.mu.Unlock()
		if candidate && keep == nil {
			refs, err := named()
			if err != nil {
				return err
			}
			keep = map[string]bool{}
			for _, ref := range refs {
				keep[s.blobName(ref)] = true
			}
		}
		if !candidate || keep[name] {
			return nil
		}
		return s.locked(func() error {
			if !stale(name) {
				return nil
			}
			size, err := s.sizeOf(name)
			if freed += size; err != nil {
				return err
			}
			return s.drop(name)
		})
	})
	return freed, err
}

// delete drops a blob unless it is pinned or was used within grace, and notes the time for ForgetDeleted; mu is held.
func (s *Store) delete(name string, grace time.Duration, freed *int64) error {
	e, err := s.entry(name)
	if err != nil && !errors.Is(err, ErrUnknown) {
		return err
	}
	if err == nil {
		if e.flags&flagPin != 0 || s.opts.Now().Sub(e.used) < grace {
			return nil
		}
		size, err := s.sizeOf(name)
		if err != nil {
			return err
		}
		if err := s.drop(name); err != nil {
			return err
		}
		*freed += size
	}
	return s.saveClaims(name, claims{Deleted: s.opts.Now()})
}

// ForgetDeleted calls removeCopy for each blob that was deleted SweepAfter ago and has not come back, then forgets it.
func (s *Store) ForgetDeleted(ctx context.Context, removeCopy func(name string) error) error {
	return Span{store: s}.ForgetDeleted(ctx, removeCopy)
}

// ForgetDeleted is Store.ForgetDeleted within the span.
func (span Span) ForgetDeleted(ctx context.Context, removeCopy func(name string) error) error {
	s := span.store
	due := func(name string) (bool, error) {
		c, err := s.claimsOf(name)
		if err != nil || c.Deleted.IsZero() || s.opts.Now().Sub(c.Deleted) < SweepAfter {
			return false, err
		}
		if _, err = s.entry(name); errors.Is(err, ErrUnknown) {
			return true, nil
		}
		return false, err
	}
	return span.eachName(ctx, owners, func(name string) error {
		s.mu.Lock()
		gone, err := due(name)
		s.mu.Unlock()
		if !gone || err != nil {
			return err
		}
		if err := removeCopy(name); err != nil {
			return err
		}
		return s.locked(func() error {
			if gone, err := due(name); !gone || err != nil {
				return err
			}
			return s.shelf.remove(in(owners, name), name)
		})
	})
}

// Mark gives what SetMark stored last under a name, or nothing. A mark is lost together with the claims, so it can say
// how far they go.
func (s *Store) Mark(name string) (string, error) {
	b, err := s.shelf.read(marks, name)
	if err != nil && !missing(err) {
		return "", fmt.Errorf("blobs: %w", err)
	}
	return string(b), nil
}

// SetMark stores a short text. A crash may bring the one before back.
func (s *Store) SetMark(name, text string) error { return s.shelf.write(marks, name, []byte(text)) }
