package lsm

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"io"
	"math/bits"
)

// sealedBytes is a range of a mapped file, of which parts are decrypted as they are read.
type sealedBytes struct {
	stored []byte
	block  cipher.Block // nil: the bytes are in clear
	iv     [aes.BlockSize]byte
}

// sealedAt takes the IV that follows the range from the file, since the mapping may change under a damaged disk.
func (c fileCipher) sealedAt(file io.ReaderAt, mapping []byte, at, length int) (s sealedBytes, err error) {
	s.stored = mapping[at : at+length]
	if !c.encrypts() {
		return s, nil
	}
	if _, err := file.ReadAt(s.iv[:], int64(at+length)); err != nil {
		return s, err
	}
	s.block, err = aes.NewCipher(c.data)
	return s, err
}

// read returns up to length bytes in clear. The caller must not change them.
func (s *sealedBytes) read(at, length int) []byte {
	stored := s.stored[at:min(at+length, len(s.stored))]
	if s.block == nil {
		return stored
	}
	plain := make([]byte, len(stored))
	s.xorAt(plain, stored, at)
	return plain
}

// xorAt encrypts or decrypts bytes that belong at a position of the range.
func (s *sealedBytes) xorAt(to, from []byte, at int) {
	if s.block == nil {
		return
	}
	low, carry := bits.Add64(binary.BigEndian.Uint64(s.iv[8:]), uint64(at/aes.BlockSize), 0)
	counter := make([]byte, aes.BlockSize)
	binary.BigEndian.PutUint64(counter, binary.BigEndian.Uint64(s.iv[:8])+carry)
	binary.BigEndian.PutUint64(counter[8:], low)
	stream := cipher.NewCTR(s.block, counter)
	skipped := counter[:at%aes.BlockSize] // the stream has copied it
	stream.XORKeyStream(skipped, skipped)
	stream.XORKeyStream(to, from)
}
