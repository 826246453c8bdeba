package index

import (
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
)

// A visit adds about fifteen versions and seven records, so rows are packed.

func typePrefix(typ string) []byte {
	return []byte{byte(slices.IndexFunc(resource.Types, func(t resource.Type) bool { return t.Name == typ }))}
}

// appendNames stores each name as the length that it shares with base, and the rest up to a zero byte. A record's ID
// and its revisions mostly begin with the same site and incarnation.
func appendNames(b []byte, base string, names ...string) []byte {
	for _, name := range names {
		n := 0
		for n < min(len(base), len(name), 255) && base[n] == name[n] {
			n++
		}
		b = append(append(append(b, byte(n)), name[n:]...), 0)
	}
	return b
}

func parseNames(b []byte, base string) (names []string) {
	for text := string(b); text != ""; {
		shared := base[:min(int(text[0]), len(base))]
		own, rest, _ := strings.Cut(text[1:], "\x00")
		names, text = append(names, shared+own), rest
	}
	return names
}

// row is a stored version. What a scan needs to skip it is in clear: the cursor that superseded it (8 bytes), its
// clinical date in Unix milliseconds (8), and whether it is the first (1). The rest is encrypted: part (2), source (1),
// the record up to a zero byte, and then subject and revisions as names.
type row []byte

const rowClearSize = 17

// newRow takes the row's key in versions.
func (s *sealedTx) newRow(key []byte, source, part int, first bool, t *tracked) row {
	b := append(binary.BigEndian.AppendUint16(nil, uint16(part)), byte(source))
	b = append(append(b, t.Record...), 0)
	b = appendNames(appendNames(b, "", string(t.Subject)), string(t.Record), t.Revs...)
	return slices.Concat(make([]byte, 8), number(t.Date), []byte{flag(first)}, s.encrypt(key, b))
}

func flag(set bool) byte {
	if set {
		return 1
	}
	return 0
}

func (r row) superseded() protocol.Cursor { return protocol.Cursor(binary.BigEndian.Uint64(r)) }
func (r row) date() time.Time             { return time.UnixMilli(int64(binary.BigEndian.Uint64(r[8:]))) }
func (r row) first() bool                 { return r[16] == 1 }

// version decrypts the row of a key in versions. The caller checks s.err.
func (s *sealedTx) version(key []byte, r row) resource.Version {
	b := s.decrypt(key, r[rowClearSize:])
	if b == nil {
		return resource.Version{}
	}
	record, rest, _ := strings.Cut(string(b[3:]), "\x00")
	names := parseNames([]byte(rest), record)
	p := Position(key[1:])
	return resource.Version{
		ID:         resource.ID(p[8:]),
		Cursor:     p.cursor(),
		Superseded: r.superseded(),
		Part:       int(binary.BigEndian.Uint16(b)),
		Source:     int(b[2]),
		First:      r.first(),
		Record:     protocol.ID(record),
		Subject:    protocol.ID(names[0]),
		Revs:       names[1:],
	}
}

// encode gives date, parts, cursor, lock and clocks as varints, and then the names. key is the record's in its bucket.
func (t *tracked) encode(key []byte) (b []byte) {
	for _, n := range []int64{t.Date, int64(t.Parts), int64(t.Cursor), int64(flag(t.Locked))} {
		b = binary.AppendVarint(b, n)
	}
	for _, clock := range t.Clocks {
		b = binary.AppendVarint(b, int64(clock))
	}
	return appendNames(b, string(key[1:]), append([]string{string(t.Record), string(t.Subject)}, t.Revs...)...)
}

// decode needs a tracked that has its source's slots.
func (t *tracked) decode(key, b []byte) error {
	next := func() int64 {
		v, n := binary.Varint(b)
		b = b[max(n, 0):]
		return v
	}
	t.Date, t.Parts, t.Cursor, t.Locked = next(), int(next()), protocol.Cursor(next()), next() == 1
	for i := range t.Clocks {
		t.Clocks[i] = protocol.HLC(next())
	}
	names := parseNames(b, string(key[1:]))
	if len(names) != 2+len(t.Revs) {
		return errors.New("damaged record row")
	}
	t.Record, t.Subject, t.Revs = protocol.ID(names[0]), protocol.ID(names[1]), names[2:]
	return nil
}
