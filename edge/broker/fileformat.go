package broker

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/minio/highwayhash"
	"github.com/nats-io/nats-server/v2/server"
	"golang.org/x/crypto/chacha20"
	"golang.org/x/crypto/chacha20poly1305"
)

// The file format of nats-server 2.15, as far as a check needs it. The server has no check that leaves the files alone:
// it panics on some damage, and cuts off or deletes a damaged block without an error. If a newer server changes the
// format, the undamaged case of TestDamageInEveryKindOfFile fails.

const (
	nonceSize        = chacha20poly1305.NonceSizeX
	checksumSize     = highwayhash.Size64
	recordHeaderSize = 22      // length (4), sequence (8), time (8), subject length (2)
	recordHasHeaders = 1 << 31 // in the length; four unhashed bytes then follow the subject
)

var errDamaged = errors.New("damaged file")

// unseal opens a nonce followed by a ciphertext.
func unseal(key, sealed []byte) ([]byte, error) {
	if len(sealed) < nonceSize {
		return nil, errDamaged
	}
	aead, err := chacha20poly1305.NewX(key)
	if err != nil {
		return nil, err
	}
	return aead.Open(nil, sealed[:nonceSize], sealed[nonceSize:], nil)
}

// readKey opens the key file of a stream, a consumer ("stream.consumer") or a block ("stream:number").
func readKey(master []byte, path, owner string) (key, nonce []byte, err error) {
	sealed, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, err
	}
	derive := hmac.New(sha256.New, []byte(hex.EncodeToString(master)))
	derive.Write([]byte(server.DEFAULT_GLOBAL_ACCOUNT + owner))
	key, err = unseal(derive.Sum(nil), sealed)
	if err != nil {
		return nil, nil, err
	}
	return key, sealed[:nonceSize], nil
}

// verifySealed checks an encrypted file that ends in trailer further bytes.
func verifySealed(key []byte, path string, trailer int) error {
	sealed, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	_, err = unseal(key, sealed[:max(0, len(sealed)-trailer)])
	return err
}

func keyFileOf(block string) string { return strings.TrimSuffix(block, ".blk") + ".key" }

// verifyBlock returns a block's bytes up to its first damaged record, and an error unless that is all of it.
func verifyBlock(master []byte, stream, path string) (intact []byte, err error) {
	stored, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	number, plain := strings.TrimSuffix(filepath.Base(path), ".blk"), bytes.Clone(stored)
	switch key, nonce, err := readKey(master, keyFileOf(path), stream+":"+number); {
	case errors.Is(err, fs.ErrNotExist): // not encrypted yet, or the records will not verify
	case err != nil:
		return nil, err
	default:
		cipher, err := chacha20.NewUnauthenticatedCipher(key, nonce)
		if err != nil {
			return nil, err
		}
		cipher.XORKeyStream(plain, plain)
	}
	hashKey := sha256.Sum256([]byte(stream + "-" + number))
	for at := 0; at < len(plain); {
		size := recordSize(plain[at:], hashKey[:])
		if size == 0 {
			return stored[:at], errDamaged
		}
		at += size
	}
	return stored, nil
}

// recordSize is the size of the first record in b, or 0 if it is damaged.
func recordSize(b, hashKey []byte) int {
	if len(b) < recordHeaderSize {
		return 0
	}
	length := binary.LittleEndian.Uint32(b)
	size := int(length &^ recordHasHeaders)
	subjectEnd := recordHeaderSize + int(binary.LittleEndian.Uint16(b[20:]))
	body, bodyEnd := subjectEnd, size-checksumSize
	if length&recordHasHeaders != 0 {
		body += 4
	}
	if size > len(b) || body > bodyEnd {
		return 0
	}
	hashed := bytes.Join([][]byte{b[4:20], b[recordHeaderSize:subjectEnd], b[body:bodyEnd]}, nil)
	if highwayhash.Sum64(hashed, hashKey) != binary.LittleEndian.Uint64(b[bodyEnd:]) {
		return 0
	}
	return size
}
