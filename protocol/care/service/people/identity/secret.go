package identity

import (
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/kdfcost"
	"xiangyi/protocol/seal"
)

// Secret is a new password or PIN as a form brings it. Salt is 16 random bytes
// in hex that the host puts in, over whatever the browser sent. The hash is made
// while the input is read, that is before the action waits its turn: it takes
// tens of milliseconds, and there is one committer.
type Secret struct {
	Text  string `json:"text"`
	Again string `json:"again"`
	Salt  string `json:"salt"`
	Past  string `json:"past,omitzero"` // how the holder's earlier ones are hashed, as earlier gives it; hashed likewise

	hash string
	past []string
}

// RehearsalSalt in place of a salt skips the hash, for a request that is only rehearsed. Should such a request be run,
// no password matches the credential.
const RehearsalSalt = "rehearsal"

// UnmarshalJSONFrom reads the fields and makes the hash.
func (s *Secret) UnmarshalJSONFrom(dec *jsontext.Decoder) error {
	type fields Secret
	if err := json.UnmarshalDecode(dec, (*fields)(s)); err != nil {
		return err
	}
	if s.Salt == RehearsalSalt {
		s.hash = nobody()
		return nil
	}
	salt, err := hex.DecodeString(s.Salt)
	if err == nil && len(salt) == saltBytes && s.Text != "" && len(s.Text) <= maxSecretBytes {
		s.hash = derive(s.Text, salt)
		for i, how := range strings.Fields(s.Past) {
			if again, ok := rehash(how, s.Text); ok && i <= mostPast {
				s.past = append(s.past, again)
			}
		}
	}
	return nil
}

// mostPast is how many earlier passwords nobody may take again.
const mostPast = 5

// used reports whether the text is the password that c has, or one of those before. The form brought how they are
// hashed, so that it is done; what it did not bring is hashed now, while others wait.
func (s *Secret) used(c *Credential) bool {
	for _, old := range append(slices.Clone(c.Past), c.Hash) {
		cut := strings.LastIndex(old, "$") + 1
		done := slices.IndexFunc(s.past, func(h string) bool { return strings.HasPrefix(h, old[:cut]) })
		if done >= 0 && subtle.ConstantTimeCompare([]byte(s.past[done]), []byte(old)) == 1 || done < 0 && matches(old, s.Text) {
			return true
		}
	}
	return false
}

// replace puts a new password in, and remembers the one before.
func (c *Credential) replace(hash string) {
	if c.Hash != "" {
		c.Past = append(c.Past, c.Hash)
	}
	c.Past = c.Past[max(0, len(c.Past)-mostPast):]
	c.Hash = hash
}

// earlier says how a credential's passwords are hashed, without what came of it.
func earlier(c *Credential) string {
	var out []string
	for _, old := range append(slices.Clone(c.Past), c.Hash) {
		out = append(out, old[:strings.LastIndex(old, "$")+1])
	}
	return strings.Join(out, " ")
}

// rehash hashes text as another was: how is that hash up to its result.
func rehash(how, text string) (string, bool) {
	c, salt, _, ok := parsePHC(how + "-")
	if !ok {
		return "", false
	}
	return c.phc(salt, c.key(text, salt)), true
}

// asPassword checks what staff may use: 10 characters at least, three of four
// sorts (GB/T 22239-2019 8.1.4.1 asks for complexity; the figures are ours).
func (s Secret) asPassword() error {
	var upper, lower, digit, other int
	for _, r := range s.Text {
		switch {
		case unicode.IsUpper(r):
			upper = 1
		case unicode.IsLower(r):
			lower = 1
		case unicode.IsDigit(r):
			digit = 1
		default:
			other = 1
		}
	}
	if n := len([]rune(s.Text)); n < 10 || len(s.Text) > maxSecretBytes || upper+lower+digit+other < 3 {
		return protocol.Refuse("password-weak", "密码至少 10 位，并且大写字母、小写字母、数字、符号里要有三种").OnField("secret.text")
	}
	return s.complete()
}

// asPIN checks what residents may use: six digits that are not the first that
// anybody would try.
func (s Secret) asPIN() error {
	if len(s.Text) != 6 || strings.Trim(s.Text, "0123456789") != "" {
		return protocol.Refuse("pin-form", "密码是 6 位数字").OnField("secret.text")
	}
	step := int(s.Text[1]) - int(s.Text[0])
	even := step >= -1 && step <= 1
	for i := 1; i < len(s.Text); i++ {
		even = even && int(s.Text[i])-int(s.Text[i-1]) == step
	}
	if even {
		return errGuessable()
	}
	return s.complete()
}

func (s Secret) complete() error {
	if s.Text != s.Again {
		return protocol.Refuse("secret-differs", "两次输入的密码不一样，请重新输入").OnField("secret.again")
	}
	if s.hash == "" {
		return protocol.Refuse("salt-missing", "系统没有准备好，请重试")
	}
	return nil
}

func errGuessable() *protocol.Refusal {
	return protocol.Refuse("pin-guessable", "这个密码太容易被猜到，请换一个，不要用连号、重复的数字、生日或电话").OnField("secret.text")
}

// letters of first passwords: none that looks like another.
const letters = "abcdefghjkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"

// FirstPassword draws one that somebody is given: twelve letters and digits in threes, some 66 bits.
func FirstPassword(rand io.Reader) (string, error) {
	raw := make([]byte, 12)
	if _, err := io.ReadFull(rand, raw); err != nil {
		return "", fmt.Errorf("draw a password: %w", err)
	}
	out := []byte("A7")
	for i, b := range raw {
		if i%4 == 0 {
			out = append(out, '-')
		}
		out = append(out, letters[int(b)%len(letters)])
	}
	return string(out), nil
}

// usual is what one check costs.
var usual = cost(kdfcost.Effective(seal.UsualCost))

type cost seal.Cost

// CheapSecrets lowers that cost until a simulation ends. Test binaries have the low cost already.
func CheapSecrets(t interface{ Cleanup(func()) }) {
	was := usual
	t.Cleanup(func() { usual = was })
	usual = cost{Passes: 1, Memory: 64}
}

const (
	hashBytes      = 32
	saltBytes      = 16
	maxSecretBytes = 128
)

func (c cost) key(text string, salt []byte) []byte {
	key := seal.Stretch(text, salt, seal.Cost(c))
	return key[:]
}

func (c cost) phc(salt, key []byte) string {
	b64 := base64.RawStdEncoding.EncodeToString
	return fmt.Sprintf("$argon2id$v=19$m=%d,t=%d,p=1$%s$%s", c.Memory, c.Passes, b64(salt), b64(key))
}

func derive(text string, salt []byte) string { return usual.phc(salt, usual.key(text, salt)) }

// nobody is checked against when a login is unknown, so that the answer takes
// as long as for a known one.
func nobody() string { return usual.phc(make([]byte, saltBytes), make([]byte, hashBytes)) }

// matches tells whether text is what a hash was made of. Parameters come with
// the hash, within bounds, so that the cost can be raised later.
func matches(hash, text string) bool {
	c, salt, result, ok := parsePHC(hash)
	want, err := base64.RawStdEncoding.DecodeString(result)
	if !ok || err != nil || len(want) != hashBytes || len(text) > maxSecretBytes {
		return false
	}
	return subtle.ConstantTimeCompare(c.key(text, salt), want) == 1
}

func parsePHC(hash string) (c cost, salt []byte, result string, ok bool) {
	parts := strings.Split(hash, "$")
	if len(parts) != 6 || parts[1] != "argon2id" || parts[2] != "v=19" {
		return c, nil, "", false
	}
	if _, err := fmt.Sscanf(parts[3], "m=%d,t=%d,p=1", &c.Memory, &c.Passes); err != nil || c.Memory > 64<<10 || c.Passes < 1 || c.Passes > 8 {
		return c, nil, "", false
	}
	salt, err := base64.RawStdEncoding.DecodeString(parts[4])
	return c, salt, parts[5], err == nil && len(salt) == saltBytes
}
