package signature

import (
	"encoding/hex"
	"io"
	"unicode"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/kdfcost"
	"xiangyi/protocol/seal"
)

// cost is what one try of a password costs. It is not stored with the key, so a test binary cannot unlock a key
// that a program locked.
var cost = kdfcost.Effective(seal.UsualCost)

const mostPassword = 128

// New is the password that a holder gives a new key, as a form brings it; the host puts the
// salt in, over whatever the browser sent. What opens the key is made while the input is read:
// it takes tens of milliseconds, and others wait for the action.
type New struct {
	Text  string `json:"text"`
	Again string `json:"again"`
	Salt  string `json:"salt"`

	opens [32]byte
}

// UnmarshalJSONFrom reads the fields and stretches the password.
func (n *New) UnmarshalJSONFrom(dec *jsontext.Decoder) error {
	type fields New
	if err := json.UnmarshalDecode(dec, (*fields)(n)); err != nil {
		return err
	}
	n.opens = stretch(n.Text, n.Salt)
	return nil
}

func (n *New) check() error {
	letters, digits := 0, 0
	for _, r := range n.Text {
		switch {
		case unicode.IsDigit(r):
			digits++
		default:
			letters++
		}
	}
	switch {
	case letters+digits < 8 || letters == 0 || digits == 0 || len(n.Text) > mostPassword:
		return protocol.Refuse("password-weak", "签名密码至少 8 位，要有字母和数字").OnField("secret.text")
	case n.Text != n.Again:
		return protocol.Refuse("secret-differs", "两次输入的密码不一样，请重新输入").OnField("secret.again")
	case n.opens == [32]byte{}:
		return errNotReady()
	}
	return nil
}

func errNotReady() *protocol.Refusal {
	return protocol.Refuse("salt-missing", "系统没有准备好，请重试")
}

// Password opens a key that is there: Lock is the key's own, which the form carries.
type Password struct {
	Text string `json:"text"`
	Lock string `json:"lock"`

	opens [32]byte
}

// UnmarshalJSONFrom reads the fields and stretches the password.
func (p *Password) UnmarshalJSONFrom(dec *jsontext.Decoder) error {
	type fields Password
	if err := json.UnmarshalDecode(dec, (*fields)(p)); err != nil {
		return err
	}
	p.opens = stretch(p.Text, p.Lock)
	return nil
}

// stretch gives nothing for what cannot be right.
func stretch(text, salt string) (none [32]byte) {
	raw, err := hex.DecodeString(salt)
	if err != nil || len(raw) != 16 || text == "" || len(text) > mostPassword {
		return none
	}
	return seal.Stretch(text, raw, cost)
}

// lock seals a new private key, which comes of the host's random seed and of the password: who
// knows one of them knows nothing of the key.
func lock(opens [32]byte, seed []byte, holder care.ID) (seal.PublicKey, []byte, error) {
	drawn := &draw{key: append(seed, opens[:]...)}
	private, err := seal.NewPrivateKey(drawn)
	if err != nil {
		return seal.PublicKey{}, nil, err
	}
	text, err := private.MarshalPEM()
	if err != nil {
		return seal.PublicKey{}, nil, err
	}
	defer clear(text)
	box, err := seal.Seal(boxKey(opens), drawn, text, []byte(holder))
	return private.Public(), box, err
}

// unlock gives the private key, or seal.ErrOpen for another password.
func unlock(opens [32]byte, k *Key) (*seal.PrivateKey, error) {
	text, err := seal.Open(boxKey(opens), k.Box, []byte(k.Holder))
	if err != nil {
		return nil, err
	}
	defer clear(text)
	return seal.ParsePrivateKey(text)
}

func boxKey(opens [32]byte) seal.Key { return seal.Derive(opens[:], "xiangyi/signing-key/1") }

// draw reads bytes that nobody can guess without the key. An action may run more than once,
// and comes to the same each time.
type draw struct {
	key []byte
	n   byte
}

func (d *draw) Read(p []byte) (int, error) {
	for at := 0; at < len(p); d.n++ {
		block := seal.DeriveSecret(d.key, "xiangyi/signing-draw/1", []byte{d.n})
		at += copy(p[at:], block[:])
		if d.n == 255 {
			return at, io.ErrUnexpectedEOF
		}
	}
	return len(p), nil
}
