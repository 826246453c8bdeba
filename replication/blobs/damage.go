package blobs

import (
	"context"
	"fmt"
	"time"
)

// damageShownFor is how long after the last damaged file the count stands, as long as a repair of the store of records.
const damageShownFor = 7 * 24 * time.Hour

// damageMark keeps the count and the Unix time of the last damage, so that a restart does not hide a failing disk.
const damageMark = "damaged"

// damage counts the files that failed verification, and wakes the couriers to fetch them again. Store.mu guards it.
type damage struct {
	count int
	last  time.Time
	next  context.Context // ends with the next one; nil: nobody waits
	wake  context.CancelFunc
}

func (d *damage) recent(now time.Time) int {
	if now.Sub(d.last) > damageShownFor {
		return 0
	}
	return d.count
}

func (s *Store) noteDamage() {
	d, now := &s.damage, s.opts.Now()
	d.count, d.last = d.recent(now)+1, now
	if err := s.SetMark(damageMark, fmt.Sprint(d.count, now.Unix())); err != nil {
		s.opts.Log.Error("the count of damaged files is not stored", "err", err)
	}
	if d.next != nil {
		d.wake()
		d.next = nil
	}
}

// loadDamage takes a mark that cannot be read for damage itself.
func (s *Store) loadDamage() {
	text, err := s.Mark(damageMark)
	if err != nil {
		s.opts.Log.Error("the count of damaged files cannot be read", "err", err)
		s.noteDamage()
		return
	}
	if text == "" {
		return
	}
	var last int64
	if _, err := fmt.Sscan(text, &s.damage.count, &last); err != nil {
		s.noteDamage()
		return
	}
	s.damage.last = time.Unix(last, 0)
}

// Damaged is how many chunks and manifests were found damaged, and dropped. It returns to zero after a week without damage.
func (s *Store) Damaged() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.damage.count == 0 {
		return 0
	}
	return s.damage.recent(s.opts.Now())
}

// nextDamage ends when another damaged file is found.
func (s *Store) nextDamage() context.Context {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.damage.next == nil {
		s.damage.next, s.damage.wake = context.WithCancel(context.Background())
	}
	return s.damage.next
}

// verify reads a blob chunk by chunk, which drops what is damaged, and reports whether it is whole.
func (s *Store) verify(ref Ref) bool {
	m, err := s.Manifest(ref)
	whole := err == nil
	for i := range m.Chunks {
		if _, err := s.Chunk(ref, i); err != nil {
			whole = false
		}
	}
	return whole
}

// wait is Wait, cut short by damage.
func (c *Courier) wait(ctx, damage context.Context, fails int) error {
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(damage, cancel)()
	if err := c.Wait(waiting, fails); damage.Err() == nil {
		return err
	}
	return ctx.Err()
}
