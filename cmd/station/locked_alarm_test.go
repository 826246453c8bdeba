package main

import (
	"crypto/rand"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
)

// lockedBox has run once, and now waits for a passphrase.
func lockedBox(t *testing.T) *box {
	b := newBox(t)
	b.start()
	b.sees(b.at.Desk, openDesk)
	b.stop()
	b.must(os.RemoveAll(filepath.Dir(boot.StationKeystore("", b.at.Secrets, "v01"))))
	s, key, err := keystore.New(rand.Reader, time.Now())
	b.must(err)
	b.must(s.AddPassphrase(rand.Reader, time.Now(), key, "石医生", phrase))
	b.at.Safe = boot.Safe{File: b.path("safe.json")}
	b.must(s.Save(b.at.Safe.File))
	b.must(key.Take(rand.Reader, b.at.Secrets, b.at.TLS.Key))
	b.start()
	b.sees(b.at.Desk, "县中心尚未自动解锁")
	return b
}

// ringing counts the alarms that a screen sounds.
func (b *box) ringing(addr string) int {
	b.Helper()
	r, err := http.Get("http://" + addr + "/alarm-feed")
	b.must(err)
	defer r.Body.Close()
	raw, err := io.ReadAll(r.Body)
	b.must(err)
	return strings.Count(string(raw), "data-rings")
}

func TestCallAndCriticalReadingRingWhileLockedAndAfterwards(t *testing.T) {
	b := lockedBox(t)
	b.measures("1", "128")
	b.sees(b.at.Desk, "已经收好 1 条")
	if b.ringing(b.at.Desk)+b.ringing(b.at.Kiosk) > 0 {
		t.Error("a normal reading rings")
	}
	b.measures("2", "235")
	b.sees(b.at.Desk, "已经收好 2 条")
	if b.ringing(b.at.Desk) != 1 || b.ringing(b.at.Kiosk) != 1 {
		t.Error("a critical reading does not ring at both screens")
	}
	r, err := http.PostForm("http://"+b.at.Kiosk+"/call", url.Values{})
	b.must(err)
	b.must(r.Body.Close())

	b.stop()
	b.start()
	b.sees(b.at.Desk, "有紧急呼叫")
	b.types(phrase)
	b.sees(b.at.Desk, openDesk)
	for end := time.Now().Add(time.Minute); b.ringing(b.at.Desk) != 2; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%d alarms ring after the unlock, want the call and the reading", b.ringing(b.at.Desk))
		}
	}
}
