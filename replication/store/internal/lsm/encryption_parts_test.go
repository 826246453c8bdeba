package lsm

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestAnyPartDecryptsAsBadgerEncryptedIt(t *testing.T) {
	c, plain := newFileCipher([]byte("master")), make([]byte, 100)
	_, _ = rand.NewChaCha8([32]byte{1}).Read(plain) // it cannot fail
	carrying := append(make([]byte, 7), bytes.Repeat([]byte{0xff}, 9)...)
	for _, iv := range [][]byte{plain[:16], carrying} {
		file := slices.Concat([]byte("blocks"), xor(nil, plain, c.data, iv), iv)
		sealed, err := c.sealedAt(bytes.NewReader(file), file, len("blocks"), len(plain))
		if err != nil {
			t.Fatal(err)
		}
		for at := range plain {
			if got, want := sealed.read(at, 20), plain[at:min(at+20, len(plain))]; !bytes.Equal(got, want) {
				t.Fatalf("IV %x, at %d: got %x, want %x", iv, at, got, want)
			}
		}
	}
}
