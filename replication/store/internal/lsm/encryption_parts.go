package lsm

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/subtle"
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

// xorAt encrypts or decrypts bytes that belong at a position of the range. Most calls are for one byte of a
// filter, for which cipher.NewCTR would copy the whole key schedule to the heap.
func (s *sealedBytes) xorAt(to, from []byte, at int) {
	if s.block == nil {
		return
	}
	pad := make([]byte, aes.BlockSize)
	for done := 0; done < len(from); {
		position := at + done
		low, carry := bits.Add64(binary.BigEndian.Uint64(s.iv[8:]), uint64(position/aes.BlockSize), 0)
		binary.BigEndian.PutUint64(pad, binary.BigEndian.Uint64(s.iv[:8])+carry)
		binary.BigEndian.PutUint64(pad[8:], low)
		s.block.Encrypt(pad, pad)
		done += subtle.XORBytes(to[done:], from[done:], pad[position%aes.BlockSize:])
	}
}
