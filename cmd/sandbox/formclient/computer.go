package formclient

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"math/big"
	"strconv"
	"strings"
	"sync/atomic"

	"xiangyi/protocol/seal"
)

// PIN is that of every Computer.
const PIN = "246810"

// Computer is the enrolled computer of a fictional account: the secret half that its browser keeps, and the public key
// that the half gives together with PIN. Both are in hex.
type Computer struct {
	Half, Public string

	holder string
	key    *seal.PrivateKey
}

// ComputerOf derives the half from the staff number, so that any test or process can sign in again. The key follows
// as in protocol/care/screen/assets/sm2.js.
func ComputerOf(holder string) (Computer, error) {
	half := seal.MAC([]byte(holder), []byte("sandbox browser key"))
	var wide []byte
	for _, block := range []string{"\x01", "\x02"} {
		sum := seal.MAC(half[:], []byte(block+"xiangyi/pin-key/1"+PIN))
		wide = append(wide, sum[:]...)
	}
	orderLessTwo, _ := new(big.Int).SetString("fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54121", 16)
	d := new(big.Int).SetBytes(wide)
	d.Mod(d, orderLessTwo).Add(d, big.NewInt(1))
	key, err := seal.NewPrivateKey(bytes.NewReader(d.FillBytes(make([]byte, 32))))
	if err != nil {
		return Computer{}, fmt.Errorf("derive a computer's key: %w", err)
	}
	return Computer{Half: hex.EncodeToString(half[:]), Public: hex.EncodeToString(key.Public().Marshal()), holder: holder, key: key}, nil
}

// lastSigned keeps the times of signatures apart when the host's clock stands still: each counts once.
var lastSigned atomic.Int64

// signIn gives the fields that pin.js fills. now is the host's time in milliseconds.
func (c Computer) signIn(now int64) (map[string]string, error) {
	if last := lastSigned.Load(); now <= last && last-now < 1000 {
		now = last + 1
	}
	lastSigned.Store(now)
	at := strconv.FormatInt(now, 10)
	signature, err := c.key.SignSame([]byte(strings.Join([]string{"xiangyi/here/1", c.holder, "identity.signin", at}, "\n")))
	if err != nil {
		return nil, fmt.Errorf("sign with the PIN: %w", err)
	}
	return map[string]string{"again.at": at, "again.sign": hex.EncodeToString(signature)}, nil
}
