package lsm

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"testing"

	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// Stations compress with Snappy and nodes with ZSTD. Some values are longer than one block of a ZSTD frame.
// The last two tables are encrypted.
func TestADamagedIndexIsRebuiltFromTheBlocks(t *testing.T) {
	for i, compression := range []options.CompressionType{options.Snappy, options.ZSTD, options.Snappy, options.ZSTD} {
		cipher := newFileCipher(make([]byte, i/2*32))
		b := table.NewTableBuilder(table.Options{
			TableSize:            1 << 20,
			BlockSize:            16 << 10,
			BloomFalsePositive:   0.01,
			Compression:          compression,
			ZSTDCompressionLevel: 1,
			DataKey:              cipher.dataKey(),
		})
		const rows = 300
		for n := range rows {
			value := make([]byte, 700)
			if n%100 < 2 {
				value = make([]byte, 300<<10)
			}
			if n%100 != 0 {
				rand.Read(value)
			}
			b.Add(y.KeyWithTs(fmt.Appendf(nil, "row %04d", n), 1), y.ValueStruct{Value: value}, 0)
		}
		data := bytes.Clone(b.Finish())
		b.Close()
		data[len(data)-100] ^= 1

		rebuilt, lost, err := cipher.rebuildTable(data, compression, nil)
		if err != nil || len(lost) > 0 {
			t.Fatalf("compression %d: lost %v, error %v", compression, lost, err)
		}
		index, err := cipher.readIndex(bytes.NewReader(rebuilt), int64(len(rebuilt)))
		if err != nil || index == nil {
			t.Fatalf("compression %d: the new index cannot be read: %v", compression, err)
		}
		if index.KeyCount() != rows {
			t.Errorf("compression %d: %d rows of %d", compression, index.KeyCount(), rows)
		}
	}
}
