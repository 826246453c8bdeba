package seal

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"testing"
)

const receipt = `{"about":{"id":"v01.2tjrmrm3310ec.1.3-0","kind":"visit-note"},"at":"2027-01-01T00:00:03.567Z",` +
	`"source":"v01.2tjrmrm3310ec.1.3~0","state":"acknowledged","to":"hospital-records","tries":1}`

func TestRecordDictionaryNeverChanges(t *testing.T) {
	const frozen = "d634132bf51800aff8eb9bd6ef473e931478efac809830c79779729256ff2337"
	if got := fmt.Sprintf("%x", sha256.Sum256(recordDictionary)); got != frozen {
		t.Errorf("the dictionary's SHA-256 is %s: stored values would be read wrongly", got)
	}
}

func TestRecordsOpenAndNeverGrow(t *testing.T) {
	noise := make([]byte, 300<<10)
	rand.Read(noise)
	for name, tc := range map[string]struct {
		plain []byte
		most  int
	}{
		"empty":   {nil, 1},
		"short":   {[]byte(`{"a":1}`), 8},
		"receipt": {[]byte(receipt), len(receipt) * 2 / 3},
		"noise":   {noise, len(noise) + 1},
		"largest": {make([]byte, MaxValue), 4096},
	} {
		sealed, err := prepare(&Key{1}).SealRecord(rand.Reader, tc.plain, nil)
		if err != nil {
			t.Fatal(err)
		}
		got, err := OpenValue(Key{1}, sealed, nil)
		if err != nil || !bytes.Equal(got, tc.plain) || len(sealed)-Overhead > tc.most {
			t.Errorf("%s: %d bytes stored as %d, and %d read: %v", name, len(tc.plain), len(sealed)-Overhead, len(got), err)
		}
	}
}

func TestDamagedOrOversizedRecordIsRefused(t *testing.T) {
	encoder, err := recordEncoder()
	if err != nil {
		t.Fatal(err)
	}
	whole := encoder.EncodeAll([]byte(receipt), nil)[len(zstdMagic):]
	for name, body := range map[string][]byte{
		"empty":        nil,
		"cut":          whole[:len(whole)-3],
		"bytes behind": append(bytes.Clone(whole), 0),
		"too large":    encoder.EncodeAll(make([]byte, MaxValue+1), nil)[len(zstdMagic):],
	} {
		if _, err := unpack(append([]byte{storedRecord}, body...)); !errors.Is(err, ErrOpen) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
