package replication

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/klauspost/compress/zstd"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/frame"
	"xiangyi/replication/store"
)

// Pull asks what is new for a station.
//
//	u8 version=1  site  incarnation:u64be  n earlier { incarnation:u64be  tails: 4 }
//	position  as of, behind position  follows:8 bytes  budget  n walks { scope  place }
//	version 3 has  epoch  behind that
//	now and then  u8 1  length  health
//	the station's clock: wire_time.go
//	rarely  u8 3  length  evidence
//	if a walk has a digest  u8 4  length  { digest:u64be of each walk }
//
// A later release may have more behind it, of a Compare and its answer too: who does not know
// it passes over it.
type Pull struct {
	Site        protocol.Site
	Incarnation protocol.Incarnation // under which it writes
	Earlier     []Earlier            // under which it wrote
	Position    protocol.Cursor      // of the ledger, up to which the station has everything in its scopes
	AsOf        protocol.Cursor      // a walk must not be read before; at or behind Position
	Follows     [8]byte              // SumScopes of what it follows; the county answers with a digest when it sees the same
	Budget      uint32               // bytes of answer, before they are packed
	Walks       []store.Walk         // scopes to be walked, as many as fit, and where each goes on
	Epoch       protocol.Cursor      // where the ledger went on after the county's newest return from a backup; 0: none is known
	Health      []byte               // the station's report on itself, opaque here; most pulls have none
	Clock       time.Time            // the station's machine clock; zero: not sent
	WantsTime   bool                 // answer without waiting for news, if the county's time is trusted
	Evidence    []byte               // an Evidence, when the county seems to have lost something

	lines []store.Line // as they stood when the station asked; they do not travel
}

// Earlier is how far a station has its own journal of an earlier incarnation.
// What stands behind in the county's, since this disk lost it or another box
// wrote on, comes like another site's.
type Earlier struct {
	Incarnation protocol.Incarnation
	Tails       [protocol.Lanes]protocol.Seq
}

// has reports whether the asking station wrote a Change itself.
func (p *Pull) has(at protocol.Position) bool {
	if at.Site != p.Site || at.Incarnation == p.Incarnation {
		return at.Site == p.Site
	}
	return slices.ContainsFunc(p.Earlier, func(j Earlier) bool {
		return j.Incarnation == at.Incarnation && at.Lane < protocol.Lanes && at.Seq <= j.Tails[at.Lane]
	})
}

// Answer is what is new. The station applies it with its position in one
// transaction.
type Answer struct {
	Position   protocol.Cursor
	AsOf       protocol.Cursor     // how far the node had come: walks and marks may be ahead of Position
	Dictionary uint32              // the newest of the line's dictionaries that the county knows
	Held       []store.Mark        // the station's own journal in the ledger
	Waits      []protocol.Position // own Changes that the ledger has and did not apply
	More       bool                // ask again at once
	Compared   bool                // Digest is valid
	Digest     protocol.Digest     // over the station's scopes at Position
	Walks      []store.Walk        // the scopes that were walked, and where each goes on; all but the last to their end
	Changes    []protocol.Change   // of other sites; writes out of scope are empty (Ref zero)
	Later      []byte              // fields of a release after this one, which passes over them
	Anew       protocol.Cursor     // not 0: the ledger went on there from a backup, and Position is how far it is the one that the station heard

	Scopes []protocol.Scope // that the station follows, sorted, for the node that serves; they do not travel
}

const (
	pullVersion   = 1
	answerVersion = 2
	epochVersion  = 3 // of a pull that names an epoch: a county without one need not know of it
)

const (
	healthField   = 1
	evidenceField = 3
	digestsField  = 4
	// MaxHealth bounds the bytes of a health report. A longer one is ignored.
	MaxHealth = 1 << 10
)

var errWire = errors.New("message cut short or of another version")

// SumScopes names a set of scopes in 8 bytes; the list must be sorted.
func SumScopes(scopes []protocol.Scope) [8]byte { return store.SumScopes(scopes) }

// AppendPull appends the request as it travels.
func AppendPull(b []byte, p *Pull) []byte {
	version := byte(pullVersion)
	if p.Epoch != 0 {
		version = epochVersion
	}
	b = text(append(b, version), string(p.Site))
	b = binary.BigEndian.AppendUint64(b, uint64(p.Incarnation))
	b = binary.AppendUvarint(b, uint64(len(p.Earlier)))
	for _, j := range p.Earlier {
		b = binary.BigEndian.AppendUint64(b, uint64(j.Incarnation))
		for _, seq := range j.Tails {
			b = binary.AppendUvarint(b, uint64(seq))
		}
	}
	b = binary.AppendUvarint(b, uint64(p.Position))
	b = binary.AppendUvarint(b, uint64(max(p.AsOf, p.Position)-p.Position))
	b = append(b, p.Follows[:]...)
	b = binary.AppendUvarint(b, uint64(p.Budget))
	if b = appendWalks(b, p.Walks); p.Epoch != 0 {
		b = binary.AppendUvarint(b, uint64(p.Epoch))
	}
	if len(p.Health) > 0 {
		b = text(append(b, healthField), string(p.Health))
	}
	if !p.Clock.IsZero() {
		b = append(appendTime(b, p.Clock), flag(p.WantsTime))
	}
	if len(p.Evidence) > 0 {
		b = text(append(b, evidenceField), string(p.Evidence))
	}
	if slices.ContainsFunc(p.Walks, func(w store.Walk) bool { return w.Digest != 0 }) {
		b = binary.AppendUvarint(append(b, digestsField), uint64(8*len(p.Walks)))
		for _, w := range p.Walks {
			b = binary.BigEndian.AppendUint64(b, uint64(w.Digest))
		}
	}
	return b
}

func appendWalks(b []byte, walks []store.Walk) []byte {
	b = binary.AppendUvarint(b, uint64(len(walks)))
	for _, w := range walks {
		b = text(text(b, string(w.Scope)), string(w.After))
	}
	return b
}

// DecodePull reads what AppendPull wrote.
func DecodePull(b []byte) (Pull, error) {
	r := &scanner{b: b}
	version := r.byte()
	if version != pullVersion && version != epochVersion {
		return Pull{}, fmt.Errorf("pull: %w", errWire)
	}
	p := Pull{Site: protocol.Site(r.text()), Incarnation: protocol.Incarnation(r.u64())}
	for range r.count(8 + protocol.Lanes) {
		j := Earlier{Incarnation: protocol.Incarnation(r.u64())}
		for lane := range j.Tails {
			j.Tails[lane] = protocol.Seq(r.uvarint())
		}
		p.Earlier = append(p.Earlier, j)
	}
	p.Position = protocol.Cursor(r.uvarint())
	p.AsOf = p.Position + protocol.Cursor(r.uvarint())
	copy(p.Follows[:], r.take(8))
	p.Budget = uint32(r.uvarint())
	if p.Walks = r.walks(); version == epochVersion {
		p.Epoch = protocol.Cursor(r.uvarint())
	}
	if r.bad {
		return Pull{}, fmt.Errorf("pull: %w", errWire)
	}
	p.Health = r.optional(healthField, MaxHealth)
	if r.next(timeField) {
		p.Clock = r.time()
		p.WantsTime = r.byte() == 1
	}
	p.Evidence = r.optional(evidenceField, MaxEvidence)
	if digests := r.optional(digestsField, 8*len(p.Walks)); len(digests) == 8*len(p.Walks) {
		for i := range p.Walks {
			p.Walks[i].Digest = protocol.Digest(binary.BigEndian.Uint64(digests[8*i:]))
		}
	}
	return p, nil
}

// PackAnswer seals an answer under the station's line key. What is large in it is
// compressed; an answer that brings nothing is too small to gain by it.
//
//	u8 version=2  day  sealed {
//	  position  as of, behind position  dictionary
//	  n held { lane:u8, +128 for the incarnation before  incarnation:u64be  seq }
//	  n waits { incarnation:u64be  lane:u8  seq }
//	  u8 1 more, 2 compared, 4 anew, 8 later  digest:u64be  with 4: anew  with 8: length, fields of a later release
//	  walks: length, zstd { n { scope  place } }, nothing for none
//	  the Changes as a collection: frame.AppendCollection }
func PackAnswer(keys seal.Keyring, rand io.Reader, site protocol.Site, day uint32, a *Answer) ([]byte, error) {
	head := binary.AppendUvarint([]byte{answerVersion}, uint64(day))
	sealed, err := seal.Seal(keys.Line(string(site), day), rand, appendAnswer(nil, a), head)
	if err != nil {
		return nil, fmt.Errorf("pack answer: %w", err)
	}
	return append(head, sealed...), nil
}

// UnpackAnswer opens it, and computes the commitments of the values. That they are
// those of the journals shows in the digests.
func UnpackAnswer(keys seal.Keyring, site protocol.Site, b []byte) (Answer, error) {
	r := &scanner{b: b}
	if r.byte() != answerVersion {
		return Answer{}, fmt.Errorf("answer: %w", errWire)
	}
	day := uint32(r.uvarint())
	if r.bad {
		return Answer{}, fmt.Errorf("answer: %w", errWire)
	}
	head := b[:len(b)-len(r.b)]
	body, err := seal.Open(keys.Line(string(site), day), r.b, head)
	if err != nil {
		return Answer{}, fmt.Errorf("answer: %w", err)
	}
	return parseAnswer(keys, site, body)
}

func appendAnswer(b []byte, a *Answer) []byte {
	b = binary.AppendUvarint(b, uint64(a.Position))
	b = binary.AppendUvarint(b, uint64(max(a.AsOf, a.Position)-a.Position))
	b = binary.AppendUvarint(b, uint64(a.Dictionary))
	b = binary.AppendUvarint(b, uint64(len(a.Held)))
	for i, m := range a.Held {
		same := i > 0 && m.Incarnation == a.Held[i-1].Incarnation
		b = append(b, byte(m.Lane)|flag(same)<<7)
		if !same {
			b = binary.BigEndian.AppendUint64(b, uint64(m.Incarnation))
		}
		b = binary.AppendUvarint(b, uint64(m.Seq))
	}
	b = binary.AppendUvarint(b, uint64(len(a.Waits)))
	for _, p := range a.Waits {
		b = binary.BigEndian.AppendUint64(b, uint64(p.Incarnation))
		b = binary.AppendUvarint(append(b, byte(p.Lane)), uint64(p.Seq))
	}
	b = append(b, flag(a.More)|flag(a.Compared)<<1|flag(a.Anew != 0)<<2|flag(len(a.Later) > 0)<<3)
	if b = binary.BigEndian.AppendUint64(b, uint64(a.Digest)); a.Anew != 0 {
		b = binary.AppendUvarint(b, uint64(a.Anew))
	}
	if len(a.Later) > 0 {
		b = text(b, string(a.Later))
	}
	var walks []byte
	if len(a.Walks) > 0 {
		walks = zip.EncodeAll(appendWalks(nil, a.Walks), nil)
	}
	return frame.AppendCollection(text(b, string(walks)), a.Changes)
}

func parseAnswer(keys seal.Keyring, site protocol.Site, b []byte) (Answer, error) {
	r := &scanner{b: b}
	a := Answer{Position: protocol.Cursor(r.uvarint())}
	a.AsOf, a.Dictionary = a.Position+protocol.Cursor(r.uvarint()), uint32(r.uvarint())
	var inc protocol.Incarnation
	for range r.count(2) {
		lane := r.byte()
		if lane&0x80 == 0 {
			inc = protocol.Incarnation(r.u64())
		}
		a.Held = append(a.Held, store.Mark{Incarnation: inc, Lane: protocol.Lane(lane & 0x7F), Seq: protocol.Seq(r.uvarint())})
	}
	a.Waits = []protocol.Position{}
	for range r.count(10) {
		a.Waits = append(a.Waits, protocol.Position{Site: site, Incarnation: protocol.Incarnation(r.u64()), Lane: protocol.Lane(r.byte()), Seq: protocol.Seq(r.uvarint())})
	}
	f := r.byte()
	a.More, a.Compared = f&1 != 0, f&2 != 0
	if a.Digest = protocol.Digest(r.u64()); f&4 != 0 {
		a.Anew = protocol.Cursor(r.uvarint())
	}
	if f&8 != 0 {
		a.Later = r.take(r.count(1))
	}
	if packed := r.take(r.count(1)); len(packed) > 0 {
		walks, err := unzip.DecodeAll(packed, nil)
		if err != nil {
			return Answer{}, fmt.Errorf("answer: %w", err)
		}
		inner := &scanner{b: walks}
		if a.Walks = inner.walks(); inner.bad || len(inner.b) != 0 {
			return Answer{}, fmt.Errorf("answer: %w", errWire)
		}
	}
	if r.bad {
		return Answer{}, fmt.Errorf("answer: %w", errWire)
	}
	var err error
	if a.Changes, err = frame.ReadCollection(keys, r.b); err != nil {
		return Answer{}, fmt.Errorf("answer: %w", err)
	}
	return a, nil
}

func flag(on bool) byte {
	if on {
		return 1
	}
	return 0
}

func text(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// The compressors of answers, made and first used while the program starts, so
// that the channels inside them belong to nobody's test clock. Both are safe for
// concurrent use.
var zip, unzip = compressors()

func compressors() (*zstd.Encoder, *zstd.Decoder) {
	e, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(2), zstd.WithEncoderCRC(false))
	if err != nil {
		panic("replication: compression options: " + err.Error()) // constants of this file
	}
	d, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(2), zstd.WithDecoderMaxMemory(8<<20))
	if err != nil {
		panic("replication: compression options: " + err.Error())
	}
	e.EncodeAll(nil, nil)
	return e, d
}
