package lsm

import (
	"bytes"
	"crypto/aes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/y"

	"xiangyi/protocol/host/keystore"
)

// Badger encrypts with AES-CTR. A table's compressed blocks and its index are each followed by their IV. In a log, each
// entry's key and value are encrypted, under the IV in the log's header and the entry's offset.
//
// By itself Badger would draw random data keys, and keep them only in its key registry. Here a directory has one data
// key, which is derived from Badger's EncryptionKey, so a damaged registry loses nothing.

// fileCipher decrypts the files of one directory. The zero value is that of a directory in clear.
type fileCipher struct {
	master []byte // Badger's EncryptionKey
	data   []byte
}

func newFileCipher(master []byte) fileCipher {
	if len(master) == 0 {
		return fileCipher{}
	}
	data := sha256.Sum256(slices.Concat([]byte("data key"), master))
	return fileCipher{master: master, data: data[:]}
}

func (c fileCipher) encrypts() bool { return c.data != nil }

// keyID is how the manifest and the logs name the data key.
func (c fileCipher) keyID() uint64 {
	if c.encrypts() {
		return 1
	}
	return 0
}

// dataKey is for a table builder.
func (c fileCipher) dataKey() *pb.DataKey {
	if !c.encrypts() {
		return nil
	}
	return &pb.DataKey{KeyId: c.keyID(), Data: c.data}
}

// open decrypts a block or an index into buffer. It returns nil if sealed is too short to be one.
func (c fileCipher) open(buffer, sealed []byte) []byte {
	if !c.encrypts() {
		return sealed
	}
	end := len(sealed) - aes.BlockSize
	if end <= 0 {
		return nil
	}
	return xor(buffer, sealed[:end], c.data, sealed[end:])
}

func xor(buffer, text, key, iv []byte) []byte {
	out := slices.Grow(buffer[:0], len(text))[:len(text)]
	y.Check(y.XORBlock(out, text, key, iv)) // it fails only for a key of the wrong size
	return out
}

// registry is the content of Badger's key registry: an IV, a known text, and the data key as length:4 crc:4 message.
func (c fileCipher) registry() []byte {
	const idTag, dataTag, ivTag = 1 << 3, 2<<3 | 2, 3<<3 | 2 // of Badger's protobuf message
	textIV, keyIV := make([]byte, aes.BlockSize), bytes.Repeat([]byte{1}, aes.BlockSize)
	message := slices.Concat(
		[]byte{idTag, byte(c.keyID())},
		[]byte{dataTag, byte(len(c.data))}, xor(nil, c.data, c.master, keyIV),
		[]byte{ivTag, byte(len(keyIV))}, keyIV,
	)
	file := slices.Concat(textIV, xor(nil, []byte(registryText), c.master, textIV))
	file = binary.BigEndian.AppendUint32(file, uint32(len(message)))
	file = binary.BigEndian.AppendUint32(file, crc32.Checksum(message, y.CastagnoliCrcTable))
	return append(file, message...)
}

const registryText = "Hello Badger"

// keyRegistry writes a missing or damaged registry again. Badger does so itself for a directory in clear.
func (c *checker) keyRegistry() error {
	path := filepath.Join(c.dir, badger.KeyRegistryFileName)
	found, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	sound := found == nil || bytes.HasSuffix(found, []byte(registryText))
	if c.cipher.encrypts() {
		sound = bytes.Equal(found, c.cipher.registry())
	}
	if sound {
		return nil
	}
	if found != nil {
		if err := keystore.Write(path+keptSuffix, found); err != nil {
			return err
		}
	}
	if !c.cipher.encrypts() {
		return os.Remove(path)
	}
	return keystore.Write(path, c.cipher.registry())
}
