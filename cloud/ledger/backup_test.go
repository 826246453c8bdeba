package ledger

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/archivetest"
	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

func files(t testing.TB, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

// chained is a county of one node with a whole backup in a folder, and two links behind it.
func chained(t *testing.T, to archive.Place) (c *cluster, leader *member, last Backup) {
	t.Helper()
	c, leader, _ = full(t)
	last, err := leader.BackupTo(t.Context(), to, time.Unix(1e9, 0), 2)
	if err != nil {
		t.Fatal(err)
	}
	v := c.village("v03", 1)
	for i := range 2 {
		v.note(protocol.Clinical, "after the backup")
		c.expect(c.submit(leader, v.frame(protocol.Clinical, i+1, i+1)), protocol.OK, protocol.Seq(i+1))
		if last, err = leader.BackupSince(t.Context(), to, last, time.Unix(1e9+900*int64(i+1), 0)); err != nil || last.Number != i+1 {
			t.Fatalf("link %d: %+v, %v", i+1, last, err)
		}
	}
	return c, leader, last
}

func (c *cluster) trust() Trust {
	return Trust{Keys: c.options("n1").Keys, County: c.public, Rand: rand.Reader}
}

// proven is the drill on the newest chain of a folder, which must leave nothing behind.
func (c *cluster) proven(from archive.Place, trust Trust) (proof.Head, uint64, error) {
	c.Helper()
	all, err := Chains(c.Context(), from, "")
	if err != nil || len(all) == 0 {
		c.Fatalf("chains: %v, %v", all, err)
	}
	dir := c.TempDir()
	head, size, err := ProveChain(c.Context(), from, all[len(all)-1], dir, trust, nil)
	if left := files(c, dir); len(left) > 0 {
		c.Errorf("the drill leaves %v behind", left)
	}
	return head, size, err
}

func TestABackupAndWhatCameSinceAreProven(t *testing.T) {
	dir := t.TempDir()
	c, leader, last := chained(t, archive.Folder(dir))
	head, size, err := c.proven(archive.Folder(dir), c.trust())
	if err != nil || head.Root != last.Head.Root || size < head.Size || size == 0 {
		t.Fatalf("%d entries under a head of %d: %v", size, head.Size, err)
	}
	if same, err := leader.BackupSince(t.Context(), archive.Folder(dir), last, time.Now()); err != nil || same.Name != last.Name {
		t.Errorf("nothing came, and it is kept: %+v, %v", same, err)
	}
	stranger, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	other := c.trust()
	other.County = stranger.Public()
	if _, _, err := c.proven(archive.Folder(dir), other); !errors.Is(err, proof.ErrHead) {
		t.Errorf("another county's: %v", err)
	}
	for _, name := range files(t, dir) {
		if raw, err := os.ReadFile(filepath.Join(dir, name)); err != nil || strings.Contains(string(raw), "after the backup") {
			t.Errorf("%s: a value stands in it in clear, or %v", name, err)
		}
	}
}

func TestADamagedBackupIsFoundAndNamed(t *testing.T) {
	dir := t.TempDir()
	c, _, last := chained(t, archive.Folder(dir))
	for _, name := range files(t, dir) {
		path := filepath.Join(dir, name)
		whole, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		spoilt := func(what string, raw []byte) {
			t.Helper()
			if err := os.WriteFile(path, raw, 0o600); err != nil {
				t.Fatal(err)
			}
			if _, _, err := c.proven(archive.Folder(dir), c.trust()); err == nil || !strings.Contains(err.Error(), name) && name != last.Name {
				t.Errorf("%s: %s: %v", name, what, err)
			}
		}
		for _, at := range []int{5, len(whole) / 2, len(whole) - 5} {
			spoilt(fmt.Sprintf("cut at %d of %d", at, len(whole)), whole[:at])
			bad := append([]byte(nil), whole...)
			bad[at] ^= 1
			spoilt(fmt.Sprintf("byte %d of %d was altered", at, len(whole)), bad)
		}
		if err := os.WriteFile(path, whole, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Remove(filepath.Join(dir, files(t, dir)[0])); err != nil {
		t.Fatal(err)
	}
	if _, _, err := c.proven(archive.Folder(dir), c.trust()); !errors.Is(err, ErrLink) || !strings.Contains(err.Error(), "number 1") {
		t.Errorf("the first link is gone: %v", err)
	}
}

func TestOldChainsGoWholeAndOnlyBehindNewOnes(t *testing.T) {
	store := archivetest.New(t)
	place, err := archive.Open(archive.Config{S3: store.S3})
	if err != nil {
		t.Fatal(err)
	}
	c, leader, first := chained(t, place)
	for day := range 3 {
		if keys, _ := store.Keys(); strings.Contains(strings.Join(keys, " "), linkEnd) != (day < 2) {
			t.Errorf("day %d: %v", day, keys)
		}
		last, err := leader.BackupTo(t.Context(), place, time.Unix(2e9, 0).AddDate(0, 0, day), 2)
		if err != nil {
			t.Fatal(err)
		}
		if _, _, err := c.proven(place, c.trust()); err != nil {
			t.Errorf("day %d: %v", day, err)
		}
		if _, err := leader.BackupSince(t.Context(), place, last, time.Unix(3e9, 0)); err != nil {
			t.Error(err)
		}
	}
	if _, err := leader.BackupSince(t.Context(), place, Backup{}, time.Now()); !errors.Is(err, ErrWhole) {
		t.Errorf("what came since nothing: %v", err)
	}
	if _, err := place.Open(t.Context(), first.Name); err == nil {
		t.Error("an old link stays")
	}
	if _, err := leader.BackupTo(t.Context(), archive.Folder(filepath.Join(t.TempDir(), "gone")), time.Now(), 2); err == nil {
		t.Error("a folder that is not there is taken")
	}
}
