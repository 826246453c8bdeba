package index

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"time"

	bolt "go.etcd.io/bbolt"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
)

// Position orders versions: a cursor and a resource id. It means the same on every node.
type Position [8 + len(resource.ID{})]byte

// At is the position of a version.
func At(v *resource.Version) Position { return Position(append(number(v.Cursor), v.ID[:]...)) }

// After lies between the versions of a cursor and those of the next.
func After(c protocol.Cursor) Position { return At(&resource.Version{Cursor: c + 1}) }

func (p Position) cursor() protocol.Cursor { return protocol.Cursor(binary.BigEndian.Uint64(p[:])) }
func (p Position) String() string          { return hex.EncodeToString(p[:]) }

// ParsePosition reads what String wrote.
func ParsePosition(s string) (p Position, ok bool) {
	b, err := hex.DecodeString(s)
	copy(p[:], b)
	return p, err == nil && len(b) == len(p)
}

// Query selects versions.
type Query struct {
	Types    []string
	IDs      []resource.ID   // not nil: only these
	Patients []resource.ID   // not nil: only theirs; ignored with IDs
	AsOf     protocol.Cursor // at most Head.Cursor
	From, To time.Time       // commit time, To exclusive; zero is open
	Date     func(time.Time) bool
	History  bool     // superseded versions too
	Reverse  bool     // newest first
	After    Position // exclusive, in the direction of the scan; zero is its start
}

// maxSteps bounds the rows that one Scan passes over.
const maxSteps = 200_000

// Scan returns up to limit versions and advances q.After. It can return none although there are more.
func (x *Index) Scan(q *Query, limit int) (out []resource.Version, more bool, err error) {
	err = x.db.View(func(tx *bolt.Tx) error {
		s := sealedTx{keys: x.keys, tx: tx}
		clock, rows := tx.Bucket(times).Cursor(), tx.Bucket(versions)
		ranges := q.ranges(&s)
		for steps := 0; ; steps++ {
			next := first(ranges, q.Reverse)
			if more = next != nil; !more || len(out) == limit || steps == maxSteps {
				return nil
			}
			r := row(next.value)
			if len(r) == 0 {
				r = rows.Get(next.versionKey())
			}
			q.After = Position(next.position())
			current := r.superseded() == 0 || r.superseded() > q.AsOf
			if (current || q.History && resource.HasHistory(next.typ)) && (q.Date == nil || q.Date(r.date())) {
				v := s.version(next.versionKey(), r)
				if s.err != nil {
					return s.err
				}
				v.Updated, _ = commitTime(clock, v.Cursor)
				v.Flagged = s.has(flagged, []byte(v.Subject))
				out = append(out, v)
			}
			next.key, next.value = next.advance()
		}
	})
	return out, more, err
}

func commitTime(clock *bolt.Cursor, c protocol.Cursor) (time.Time, bool) {
	if _, at := clock.Seek(number(c)); at != nil {
		return time.UnixMicro(int64(binary.BigEndian.Uint64(at))), true
	}
	return time.Time{}, false
}

// before returns the last cursor up to limit whose versions were all committed before t.
func before(tx *bolt.Tx, t time.Time, limit protocol.Cursor) protocol.Cursor {
	clock, low := tx.Bucket(times).Cursor(), protocol.Cursor(0)
	for low < limit {
		mid := limit - (limit-low)/2
		if at, ok := commitTime(clock, mid); ok && at.Before(t) {
			low = mid
		} else {
			limit = mid - 1
		}
	}
	return low
}

// CursorAt returns the AsOf that sees what was committed up to and including t.
func (x *Index) CursorAt(t time.Time, head Head) (c protocol.Cursor, err error) {
	err = x.db.View(func(tx *bolt.Tx) error {
		c = before(tx, t.Add(time.Nanosecond), head.Cursor)
		return nil
	})
	return c, err
}

// keyRange walks the keys strictly between low and high.
type keyRange struct {
	typ                   string
	low, high, key, value []byte
	advance               func() (key, value []byte)
}

func (r *keyRange) position() []byte { return r.key[len(r.key)-len(Position{}):] }

// versionKey is the type and position that end a key in each of the scanned buckets.
func (r *keyRange) versionKey() []byte { return r.key[len(r.key)-len(Position{})-1:] }

func first(ranges []*keyRange, reverse bool) (best *keyRange) {
	for _, r := range ranges {
		if bytes.Compare(r.key, r.low) <= 0 || bytes.Compare(r.key, r.high) >= 0 {
			continue
		}
		if best == nil || bytes.Compare(r.position(), best.position()) < 0 != reverse {
			best = r
		}
	}
	return best
}

func (q *Query) bounds(tx *bolt.Tx) (low, high Position) {
	if high = After(q.AsOf); !q.To.IsZero() {
		high = After(before(tx, q.To, q.AsOf))
	}
	if !q.From.IsZero() {
		low = After(before(tx, q.From, q.AsOf))
	}
	switch {
	case q.After == Position{}:
	case q.Reverse && bytes.Compare(q.After[:], high[:]) < 0:
		high = q.After
	case !q.Reverse && bytes.Compare(q.After[:], low[:]) > 0:
		low = q.After
	}
	return low, high
}

func (q *Query) ranges(s *sealedTx) (out []*keyRange) {
	low, high := q.bounds(s.tx)
	open := func(bucket, prefix []byte, typ string) {
		c := s.tx.Bucket(bucket).Cursor()
		prefix = slices.Concat(prefix, typePrefix(typ))
		r := &keyRange{typ: typ, low: slices.Concat(prefix, low[:]), high: slices.Concat(prefix, high[:]), advance: c.Next}
		if !q.Reverse {
			r.key, r.value = c.Seek(append(slices.Clip(r.low), 0))
		} else if beyond, _ := c.Seek(r.high); beyond == nil {
			r.key, r.value = c.Last()
		} else {
			r.key, r.value = c.Prev()
		}
		if out = append(out, r); q.Reverse {
			r.advance = c.Prev
		}
	}
	ids := q.IDs
	if ids == nil {
		ids = q.Patients
	}
	for _, typ := range q.Types {
		if ids == nil {
			open(versions, nil, typ)
		}
		for i, id := range ids {
			switch {
			case slices.Contains(ids[:i], id):
			case q.IDs != nil:
				open(byID, id[:], typ)
			default:
				open(byPatient, s.patientPrefix(id, typ), typ)
			}
		}
	}
	return out
}
