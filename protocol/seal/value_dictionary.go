package seal

import (
	_ "embed"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/klauspost/compress/zstd"
)

// recordDictionary holds the field names and fixed words of the most frequent records, and nobody's data. Stored
// values refer to its bytes, so it never changes: a better one gets another flag and another ledger level.
//
//go:embed value_dictionary.txt
var recordDictionary []byte

const (
	recordDictionaryID = 1
	zstdMagic          = "\x28\xb5\x2f\xfd" // begins every frame, and is not stored
	minRecordBytes     = 64                 // shorter values gain less than the frame's header costs
)

// Both are made at their first use, so a station pays for neither.
var (
	recordEncoder = sync.OnceValues(func() (*zstd.Encoder, error) {
		return zstd.NewWriter(nil,
			zstd.WithEncoderDictRaw(recordDictionaryID, recordDictionary),
			zstd.WithEncoderLevel(zstd.SpeedFastest),
			zstd.WithAllLitEntropyCompression(true),
			zstd.WithWindowSize(128<<10),
			zstd.WithEncoderCRC(false))
	})
	recordDecoder = sync.OnceValues(func() (*zstd.Decoder, error) {
		return zstd.NewReader(nil,
			zstd.WithDecoderDictRaw(recordDictionaryID, recordDictionary),
			zstd.WithDecoderConcurrency(0),
			zstd.WithDecoderMaxMemory(MaxValue))
	})
)

// SealRecord is SealValue for a record's JSON, which it compresses with a fixed dictionary. OpenValue reads the
// result, but that of release 0.4 does not.
func (c *Cipher) SealRecord(rand io.Reader, plaintext, aad []byte) ([]byte, error) {
	if len(plaintext) < minRecordBytes || len(plaintext) > MaxValue {
		return c.SealValue(rand, plaintext, aad)
	}
	encoder, err := recordEncoder()
	if err != nil {
		return nil, fmt.Errorf("seal: make the encoder: %w", err)
	}
	packed := encoder.EncodeAll(plaintext, nil)[len(zstdMagic)-1:]
	if len(packed) > len(plaintext) {
		return c.SealValueFast(rand, plaintext, aad)
	}
	packed[0] = storedRecord
	return c.Seal(rand, packed, aad)
}

func unpackRecord(body []byte) ([]byte, error) {
	decoder, err := recordDecoder()
	if err != nil {
		return nil, fmt.Errorf("seal: make the decoder: %w", err)
	}
	plaintext, err := decoder.DecodeAll(slices.Concat([]byte(zstdMagic), body), nil)
	if err != nil || len(plaintext) == 0 {
		return nil, fmt.Errorf("%w: decompress", ErrOpen)
	}
	return plaintext, nil
}
