package frame

import (
	"bytes"
	"embed"
	"encoding/binary"
	"encoding/json"
	"io/fs"
	"slices"
	"strconv"
	"sync/atomic"

	"github.com/klauspost/compress/zstd"

	"xiangyi/protocol"
)

// Dictionaries hold what bodies have in common, so that a frame of few Changes
// is small: words, and what the compressor has seen. Their number is in the
// frame's head; 0 is none. One that was shipped is never changed or removed:
// frames that need it are in logs and backups.
//
//go:embed dictionaries
var shipped embed.FS

// Latest is the newest dictionary that this program knows; Oldest is known to
// all. Offered is the newest that the release before knew too: the county tells
// stations of it, since every one of its nodes must open a frame alike while
// nodes of two releases stand beside each other.
const (
	None    = 0
	Oldest  = 1
	Offered = 2
	Latest  = 2
)

// dictionary is one of them, and the compressor that has it.
type dictionary struct {
	words  *lexicon
	raw    []byte // what compressors learn of it; nil: nothing
	packer *zstd.Encoder
}

// Dense packs better than a frame is packed by itself, for whoever has much to send over a thin line. Its tables take 10 MB from
// the first frame on: let it go when all is sent. The zero value is ready. It is not safe for concurrent use.
type Dense struct{ packers map[uint32]*zstd.Encoder }

// packer gives the compressor of a dictionary: its own, unless how asks for a better one.
func (how *Packing) packer(d dictionary) *zstd.Encoder {
	if d.raw == nil {
		return encoder(quick) // no station packs without a dictionary, so none keeps a compressor for it
	}
	if how.Dense == nil {
		return d.packer
	}
	e, made := how.Dense.packers[how.Dictionary]
	if !made {
		if how.Dense.packers == nil {
			how.Dense.packers = map[uint32]*zstd.Encoder{}
		}
		e = encoder(better, zstd.WithEncoderDict(d.raw))
		how.Dense.packers[how.Dictionary] = e
	}
	return e
}

// book is the dictionaries that this process knows, and what opens them all.
type book struct {
	dictionaries map[uint32]dictionary
	opener       *zstd.Decoder
	newest       uint32
}

// The compressors are made and first used while the program starts, so that the
// channels inside them belong to nobody's test clock. All are safe for
// concurrent use.
var books = func() *atomic.Pointer[book] {
	b := &atomic.Pointer[book]{}
	b.Store(compressors(Latest))
	return b
}()

func compressors(newest uint32) *book {
	b := &book{dictionaries: map[uint32]dictionary{None: unaided()}, newest: newest}
	var all [][]byte
	for n := uint32(Oldest); n <= newest; n++ {
		raw, words := load(min(n, Latest))
		if n > Latest {
			raw, words = another(n, raw, words)
		}
		all = append(all, raw)
		b.dictionaries[n] = dictionary{newLexicon(words), raw, encoder(quick, zstd.WithEncoderDict(raw))}
	}
	var err error
	b.opener, err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(2), zstd.WithDecoderMaxMemory(mostBytes), zstd.WithDecoderDicts(all...))
	if err != nil {
		panic("frame: compression options: " + err.Error()) // constants of this file
	}
	return b
}

// another makes a dictionary that no release has of one that was shipped: what is packed
// under the one does not open under the other.
func another(n uint32, raw []byte, words []string) ([]byte, []string) {
	raw, words = bytes.Clone(raw), slices.Clone(words)
	binary.LittleEndian.PutUint32(raw[4:], n) // behind the format's own four bytes
	slices.Reverse(words)
	return raw, words
}

// Rehearse lets this process know dictionaries up to a number, those of later releases among
// them, made up of the newest. Simulations let programs of two releases meet with it; each has
// to be held to what it would know.
func Rehearse(newest uint32) {
	if b := books.Load(); b.newest < newest {
		books.CompareAndSwap(b, compressors(newest))
	}
}

// unaided is for what has no dictionary: recordings and tests.
func unaided() dictionary { return dictionary{words: newLexicon(nil)} }

// A good line is quicker than the better compression. The best level of all
// would hold 35 MB of tables an encoder, twice that with a dictionary: more than
// a station's box has for it.
const (
	quick  = zstd.SpeedFastest
	better = zstd.SpeedBetterCompression
)

func encoder(level zstd.EncoderLevel, more ...zstd.EOption) *zstd.Encoder {
	options := append([]zstd.EOption{zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(level), zstd.WithEncoderCRC(false), zstd.WithSingleSegment(true),
		zstd.WithWindowSize(protocol.MaxFrameBytes)}, more...)
	e, err := zstd.NewWriter(nil, options...)
	if err != nil {
		panic("frame: compression options: " + err.Error()) // constants of this file
	}
	e.EncodeAll(nil, nil)
	return e
}

// load reads a dictionary that was shipped: NUMBER.zdict for the compressor,
// NUMBER.json its words.
func load(n uint32) (raw []byte, words []string) {
	name := "dictionaries/" + strconv.FormatUint(uint64(n), 10)
	raw, err := fs.ReadFile(shipped, name+".zdict")
	if err == nil {
		var list []byte
		if list, err = fs.ReadFile(shipped, name+".json"); err == nil {
			err = json.Unmarshal(list, &words)
		}
	}
	if err != nil {
		panic("frame: dictionary: " + err.Error()) // part of the program
	}
	return raw, words
}

// Common is the newest dictionary that this program and a side that knows theirs
// both know.
func Common(theirs uint32) uint32 { return max(Oldest, min(theirs, books.Load().newest)) }
