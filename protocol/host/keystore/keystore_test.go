package keystore

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/seal"
)

var day = time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)

const phrase = "青石桥 下 三只 灰鹅 1987"

func drawn(t *testing.T) *seal.PrivateKey {
	t.Helper()
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

// made is a safe with the locks of a doctor, a drawer and a county.
func made(t *testing.T) (s *Safe, k *Key, drawer *seal.PrivateKey) {
	t.Helper()
	drawer = drawn(t)
	s, k, err := New(rand.Reader, day)
	if err == nil {
		err = s.AddPassphrase(rand.Reader, day, k, "石医生", phrase)
	}
	if err == nil {
		err = s.AddKey(rand.Reader, day, k, "drawer", drawer.Public())
	}
	if err != nil {
		t.Fatal(err)
	}
	return s, k, drawer
}

func TestEachLockOpensTheSafeAndNothingElseDoes(t *testing.T) {
	s, k, drawer := made(t)
	path := filepath.Join(t.TempDir(), "safe.json")
	if err := s.Save(path); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info.Mode(), err)
	}
	s, err := Load(path)
	if err != nil {
		t.Fatal(err)
	}
	for name, open := range map[string]func() (*Key, error){
		"passphrase": func() (*Key, error) { return s.OpenWithPassphrase(phrase) },
		"full width": func() (*Key, error) { return s.OpenWithPassphrase("青石桥 下 三只 灰鹅 １９８７") },
		"drawer":     func() (*Key, error) { return s.Open(drawer) },
		"memory":     func() (*Key, error) { return s.With(k.Bytes()) },
	} {
		if got, err := open(); err != nil || got.site != k.site {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := s.OpenWithPassphrase(phrase + "x"); !errors.Is(err, ErrWrong) {
		t.Errorf("a wrong passphrase: %v", err)
	}
	if _, err := s.Open(drawn(t)); !errors.Is(err, ErrNoLock) {
		t.Errorf("a stranger's key: %v", err)
	}
	if _, err := s.With(make([]byte, seal.KeySize)); !errors.Is(err, ErrNoLock) {
		t.Errorf("a drawn site key: %v", err)
	}
}

func TestFilesOfTheSafe(t *testing.T) {
	_, k, _ := made(t)
	dir := t.TempDir()
	one, two := filepath.Join(dir, "papers.json"), filepath.Join(dir, "line.key")
	secret := []byte(`{"secret":"of the station"}`)
	for _, path := range []string{one, two} {
		if err := os.WriteFile(path, secret, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := k.ReadFile(one); err != nil || !bytes.Equal(got, secret) {
		t.Errorf("in clear: %s, %v", got, err)
	}
	for range 2 { // the second time they lie there already
		if err := k.Take(rand.Reader, one, two); err != nil {
			t.Fatal(err)
		}
	}
	raw, err := os.ReadFile(one)
	if err != nil || bytes.Contains(raw, []byte("secret")) {
		t.Errorf("%q, %v", raw, err)
	}
	if _, err := (*Key)(nil).ReadFile(one); !errors.Is(err, ErrShut) {
		t.Errorf("without the safe: %v", err)
	}
	if err := os.Rename(one, two); err != nil {
		t.Fatal(err)
	}
	if _, err := k.ReadFile(two); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("a file in another's place: %v", err)
	}
	_, stranger, err := New(rand.Reader, day)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(two, one); err != nil {
		t.Fatal(err)
	}
	if _, err := stranger.ReadFile(one); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("another safe: %v", err)
	}
}

func TestAFileThatCannotBeReadStaysAsItIs(t *testing.T) {
	_, k, _ := made(t)
	path := filepath.Join(t.TempDir(), "papers.json")
	if err := os.Symlink(path, path); err != nil { // whoever is asked: it cannot be read, and is there
		t.Fatal(err)
	}
	if err := k.Take(rand.Reader, path); err == nil {
		t.Error("nothing was read, and it counts as taken")
	}
	open := filepath.Join(filepath.Dir(path), "secrets.json")
	if err := os.WriteFile(open, []byte("secret"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := k.Take(rand.Reader, path+"?", open); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("one that is not there: %v", err)
	}
	if raw, err := os.ReadFile(open); err != nil || bytes.Contains(raw, []byte("secret")) {
		t.Errorf("the other one is left in clear: %q, %v", raw, err)
	}
	if at, err := os.Readlink(path); err != nil || at != path {
		t.Errorf("something else took its place: %v", err)
	}
}

// Who found the USB drive of a drawer has the key of before, and with it nothing that is written from then on.
func TestALostLockOpensNothingNew(t *testing.T) {
	s, k, drawer := made(t)
	stolen := *s
	stolen.Locks = slices.Clone(s.Locks)
	path := filepath.Join(t.TempDir(), "papers.json")
	if err := k.WriteFile(rand.Reader, path, []byte("before")); err != nil {
		t.Fatal(err)
	}
	public, err := s.WaitingKey()
	if err != nil {
		t.Fatal(err)
	}
	waits, err := seal.SealTo(public, rand.Reader, []byte("128/82"), nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Remove(rand.Reader, k, "drawer"); err != nil {
		t.Fatal(err)
	}
	next, err := s.OpenWithPassphrase(phrase) // which nobody had to type for it
	if err != nil {
		t.Fatal(err)
	}
	if got, err := next.ReadFile(path); err != nil || string(got) != "before" {
		t.Errorf("what was not sealed anew: %q, %v", got, err)
	}
	if got, err := next.OpenWaiting(waits, nil); err != nil || string(got) != "128/82" {
		t.Errorf("what waited: %q, %v", got, err)
	}
	if err := next.Take(rand.Reader, path); err != nil {
		t.Fatal(err)
	}
	thief, err := stolen.Open(drawer)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := thief.ReadFile(path); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("the thief reads on: %v", err)
	}
	if _, err := s.Open(drawer); !errors.Is(err, ErrNoLock) {
		t.Errorf("the lost key still opens: %v", err)
	}
	if _, err := s.Remove(rand.Reader, next, "石医生"); !errors.Is(err, ErrLast) {
		t.Errorf("the last lock: %v", err)
	}
}

func TestWhatIsRefused(t *testing.T) {
	s, k, _ := made(t)
	for _, weak := range []string{"", "123456789", "1111111111111", "abababababab", "石石石石石石石石石石石"} {
		if err := s.AddPassphrase(rand.Reader, day, k, "new", weak); !errors.Is(err, ErrShort) {
			t.Errorf("%q: %v", weak, err)
		}
	}
	for _, name := range []string{"", " ", "drawer"} {
		if err := s.AddKey(rand.Reader, day, k, name, drawn(t).Public()); !errors.Is(err, ErrName) {
			t.Errorf("%q: %v", name, err)
		}
	}
	empty, _, err := New(rand.Reader, day)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "safe.json")
	if err := empty.Save(path); !errors.Is(err, ErrLast) {
		t.Errorf("a safe that nobody can open: %v", err)
	}
	if err := os.WriteFile(path, []byte(`{"locks":[]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(path); err == nil {
		t.Error("a damaged safe was read")
	}
	s.Locks[0].Memory = 1 << 30
	if _, err := s.OpenWithPassphrase(phrase); err == nil || errors.Is(err, ErrWrong) {
		t.Errorf("a lock that wants a terabyte: %v", err)
	}
}

func TestALargeFileOfTheSafe(t *testing.T) {
	s, k, _ := made(t)
	path, content := filepath.Join(t.TempDir(), "secrets.json"), bytes.Repeat([]byte("a county's secrets "), 300_000)
	if err := k.WriteFile(rand.Reader, path, content); err != nil {
		t.Fatal(err)
	}
	next, err := s.Remove(rand.Reader, k, "drawer")
	if err != nil {
		t.Fatal(err)
	}
	for _, when := range []string{"before it is sealed anew", "after"} {
		if got, err := next.ReadFile(path); err != nil || !bytes.Equal(got, content) {
			t.Errorf("%s: %d bytes, %v", when, len(got), err)
		}
		if err := next.Take(rand.Reader, path); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := k.ReadFile(path); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("who had the lock that was taken away reads it: %v", err)
	}
}

// The county has another key, and whoever left with its old one comes by a safe that was told so.
func TestEscrowReplacesTheCountysSlot(t *testing.T) {
	s, k, err := New(rand.Reader, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	older, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	newer, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.AddKey(rand.Reader, time.Now(), k, "county", older.Public()); err != nil {
		t.Fatal(err)
	}
	for _, want := range []bool{true, false} {
		if changed, err := s.Escrow(rand.Reader, time.Now(), k, newer.Public(), "v01/host"); changed != want || err != nil {
			t.Errorf("changed %v, want %v, %v", changed, want, err)
		}
	}
	if _, err := s.Open(older); !errors.Is(err, ErrNoLock) {
		t.Errorf("the older key: %v", err)
	}
	if again, err := s.Open(newer); err != nil || again.site != k.site {
		t.Errorf("the newer key: %v", err)
	}
}
