package webtest_test

import (
	"encoding/hex"
	"os"
	"testing"

	"github.com/emmansun/gmsm/sm2"

	"xiangyi/protocol/host/web/webtest"
)

func TestBrowserKeysOfTheReleaseStillSign(t *testing.T) {
	const (
		secret = `'0123456789abcdef'.repeat(4), '246810密'`
		// As commit 276d2321 derives it.
		enrolled = "04ff3d7ffbbbd77f5b4c22abe9105af33d46da3ab8d4bb022b51983e074f892dca" +
			"bd7cc90926681f13085962c52c1d6cd110c7bf8c867a8ff9b861f02a7005ce4d"
	)
	tab := webtest.Browser(t, 800, 600)
	for _, name := range []string{"sm-crypto.js", "sm2.js"} {
		script, err := os.ReadFile("../../../care/screen/assets/" + name)
		if err != nil {
			t.Fatal(err)
		}
		webtest.Eval[bool](t, tab, string(script)+"\n;true")
	}
	if key := webtest.Eval[string](t, tab, "sm2.key("+secret+")"); key != enrolled {
		t.Fatalf("the key is now %s", key)
	}
	point, _ := hex.DecodeString(enrolled)
	key, err := sm2.NewPublicKey(point)
	if err != nil {
		t.Fatal(err)
	}
	// Enough signatures to meet integers with leading zeros, which DER must shorten.
	for _, text := range webtest.Eval[[]string](t, tab, "Array.from({length: 400}, () => sm2.sign("+secret+", '处方𠮷'))") {
		if signature, _ := hex.DecodeString(text); !sm2.VerifyASN1WithSM2(key, nil, []byte("处方𠮷"), signature) {
			t.Errorf("%s does not verify", text)
		}
	}
}
