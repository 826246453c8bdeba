package store

import (
	"encoding/binary"
	"errors"
	"slices"

	"xiangyi/protocol"
)

// Every start adds an incarnation. The oldest ones that the county holds completely are retired: starts, pulls and
// the sender skip them, so their cost does not grow with the number of restarts.

// metaRetired holds epoch:8 count:8. The count is void in another epoch, since a restored county may lack what the
// lost one held.
const metaRetired = "retired"

// retired is how many of the oldest incarnations are retired.
func (s *Snapshot) retired() (int, error) {
	b, err := s.Meta(metaRetired)
	if b == nil || err != nil {
		return 0, err
	}
	if len(b) != 16 {
		return 0, damaged(metaRetired, errors.New("cut short"))
	}
	epoch, err := s.number(MetaKey(metaEpoch))
	if err != nil || epoch != binary.BigEndian.Uint64(b) {
		return 0, err
	}
	return int(binary.BigEndian.Uint64(b[8:])), nil
}

func (b *Batch) setRetired(count int) error {
	epoch, err := b.number(MetaKey(metaEpoch))
	if err != nil {
		return err
	}
	return b.SetMeta(metaRetired, append(number(epoch), number(uint64(count))...))
}

// active lists the incarnations that are not retired, oldest first.
func (s *Snapshot) active() ([]protocol.Incarnation, error) {
	retired, err := s.retired()
	if err != nil {
		return nil, err
	}
	return s.incarnationsFrom(retired)
}

// retire retires the oldest active incarnations that are settled. The present one always stays.
func (b *Batch) retire() error {
	retired, err := b.retired()
	if err != nil {
		return err
	}
	active, err := b.incarnationsFrom(retired)
	if err != nil {
		return err
	}
	n := 0
	for ; n < len(active)-1; n++ {
		settled, err := b.settled(active[n])
		if err != nil {
			return err
		}
		if !settled {
			break
		}
	}
	if n == 0 {
		return nil
	}
	return b.setRetired(retired + n)
}

// reactivate ends the retirement of an incarnation and of those after it.
func (b *Batch) reactivate(inc protocol.Incarnation) error {
	retired, err := b.retired()
	if err != nil {
		return err
	}
	all, err := b.incarnations()
	if err != nil {
		return err
	}
	if at := slices.Index(all, inc); at >= 0 && at < retired {
		return b.setRetired(at)
	}
	return nil
}

// settled reports whether an incarnation was disowned, or receipts and digests cover all of it.
func (s *Snapshot) settled(inc protocol.Incarnation) (bool, error) {
	if forked, err := s.Meta(forkedName(inc)); forked != nil || err != nil {
		return err == nil, err
	}
	lines, err := s.linesOf([]protocol.Incarnation{inc})
	if err != nil {
		return false, err
	}
	for _, l := range lines {
		counted, err := s.Counted(inc, l.Lane)
		if err != nil || min(l.Held, counted) < l.Tail {
			return false, err
		}
	}
	return true, nil
}

// incarnations lists those under which this station wrote, oldest first.
func (s *Snapshot) incarnations() ([]protocol.Incarnation, error) { return s.incarnationsFrom(0) }

// incarnationsFrom is incarnations without the oldest few.
func (s *Snapshot) incarnationsFrom(skip int) ([]protocol.Incarnation, error) {
	b, err := s.Meta(metaIncarnations)
	if err != nil {
		return nil, err
	}
	if len(b)%8 != 0 || 8*skip > len(b) {
		return nil, damaged(metaIncarnations, errors.New("cut short"))
	}
	var out []protocol.Incarnation
	for b = b[8*skip:]; len(b) > 0; b = b[8:] {
		out = append(out, protocol.Incarnation(binary.BigEndian.Uint64(b)))
	}
	return out, nil
}
