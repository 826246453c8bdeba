package ledger

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol/seal"
)

// proveNewBackup verifies a backup made now with one of the county's keys.
func (c *cluster) proveNewBackup(m *member, county seal.PublicKey) {
	place, trust := archive.Folder(c.TempDir()), c.trust()
	trust.County = county
	if _, err := m.BackupTo(c.Context(), place, time.Now(), 1); err != nil {
		c.Fatal(err)
	}
	if _, _, err := c.proven(place, trust); err != nil {
		c.Errorf("a new backup: %v", err)
	}
}

func (c *auditedCounty) testSignatures(t *testing.T) {
	read := func(dir string, n int) []byte {
		raw, err := os.ReadFile(filepath.Join(dir, files(t, dir)[n]))
		if err != nil {
			t.Fatal(err)
		}
		return raw
	}
	names, link, whole, bad := files(t, c.linked), read(c.linked, 0), read(c.linked, 1), read(c.badEntry, 0)
	restore := func(whole, link []byte) error {
		dir := t.TempDir()
		for i, content := range [][]byte{link, whole} {
			if content == nil {
				continue
			}
			if err := os.WriteFile(filepath.Join(dir, names[i]), content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return c.restoreFrom(dir, false)
	}
	audited := func() bool { return !readCheckpoint(filepath.Join(c.dir, "n1")).Progress.Pending() }
	replace := func(b []byte, old, with string) []byte { return bytes.Replace(b, []byte(old), []byte(with), 1) }
	unsigned := func(b []byte) []byte { return replace(b, "contentSignature", "somethingUnknown") }
	resum := func(link []byte) []byte {
		body := link[:len(link)-seal.DigestSize]
		sum := seal.Sum(body)
		return slices.Concat(body, sum[:])
	}
	image := func(b []byte) int { return bytes.Index(b, []byte("XYLEDGER")) }
	altered := slices.Concat(whole[:image(whole)], bad[image(bad):]) // with a valid checksum

	if err := restore(whole, link); err != nil || audited() {
		t.Errorf("a signed chain must be audited later: %v", err)
	}
	if err := restore(altered, nil); !errors.Is(err, seal.ErrSignature) || len(files(t, filepath.Join(c.dir, "n1"))) > 0 {
		t.Errorf("an altered backup: %v", err)
	}
	if err := restore(whole, resum(replace(link, `"number":1`, `"number":2`))); !errors.Is(err, seal.ErrSignature) {
		t.Errorf("an altered link: %v", err)
	}
	var fault *Fault
	if err := restore(unsigned(altered), nil); !errors.As(err, &fault) {
		t.Errorf("an altered backup without its signature: %v", err)
	}
	if err := restore(unsigned(whole), link); !errors.Is(err, ErrLink) {
		t.Errorf("a link behind a backup whose signature was removed: %v", err)
	}
	if err := restore(whole, resum(unsigned(link))); err != nil || !audited() {
		t.Errorf("an unsigned link must be audited first: %v", err)
	}
	relinked := replace(link, seal.Sum(whole).String(), seal.Sum(unsigned(whole)).String())
	if err := restore(unsigned(whole), resum(unsigned(relinked))); err != nil || !audited() {
		t.Errorf("an unsigned chain must be audited first: %v", err)
	}
}
