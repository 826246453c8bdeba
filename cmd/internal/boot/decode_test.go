package boot

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/protocol/seal"
)

func saved(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestConfigurationAsEditorsSaveIt(t *testing.T) {
	for text, fault := range map[string]string{
		"\ufeff{\r\n\"n\": 7}\r\n":                      "",
		"\xff\xfe{\x00\"\x00n\x00\"\x00:\x007\x00}\x00": "",
		"{\n\"n\": 7,\n}":                               "line 3",
		"{\n\"n\": \"7\"\n}":                            "line 2",
		"{\n\"n\": 7":                                   "line 2",
	} {
		for _, read := range []func(string, any) error{Load, Look} {
			var c struct{ N int }
			err := read(saved(t, text), &c)
			if fault == "" && (err != nil || c.N != 7) || !strings.Contains(fmt.Sprint(err), fault) {
				t.Errorf("%q: %+v, %v", text, c, err)
			}
		}
	}
}

func TestPublicKeyWithByteOrderMarkAndLineBreak(t *testing.T) {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	want := fmt.Sprintf("%x", key.Public().Marshal())
	got, err := PublicKey(saved(t, "\ufeff"+want+"\r\n"))
	if err != nil || fmt.Sprintf("%x", got.Marshal()) != want {
		t.Errorf("key is not read back: %v", err)
	}
}

func TestPublicKeyInPEMFromOpenSSL(t *testing.T) {
	got, err := PublicKey(saved(t, `-----BEGIN PUBLIC KEY-----
MFkwEwYHKoZIzj0CAQYIKoEcz1UBgi0DQgAE0ZXsgnwhk8+h5uqGMj51hSwn/gdd
ApStp8SDbAnsSKFGpAoPTd2GYrChTJyCG2q7/KbFp1IbC6LSc8WYPHOCeA==
-----END PUBLIC KEY-----
`))
	if err != nil || !strings.HasSuffix(fmt.Sprintf("%x", got.Marshal()), "d273c5983c738278") {
		t.Errorf("key is not read: %v", err)
	}
}
