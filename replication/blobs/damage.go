package blobs

import "context"

// damage counts the files that failed verification, and wakes the couriers to fetch them again. Store.mu guards it.
type damage struct {
	count int
	next  context.Context // ends with the next one; nil: nobody waits
	wake  context.CancelFunc
}

func (d *damage) note() {
	d.count++
	if d.next != nil {
		d.wake()
		d.next = nil
	}
}

// Damaged is how many chunks and manifests were found damaged, and dropped, since Open.
func (s *Store) Damaged() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.damage.count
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
