package cluster

import (
	"context"
	"crypto/rand"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
)

func TestADaysChecksReplaceADamagedBlob(t *testing.T) {
	c := newAgingCounty(t)
	disk, peer, dir := c.newDisk(), c.newDisk(), t.TempDir()
	var err error
	disk.Blobs, err = blobs.Open(blobs.Options{Dir: dir, Keys: c.trust.Keys, Rand: rand.Reader, Now: c.now, Log: c.log, Keeps: true})
	c.must(err)
	for _, id := range []care.ID{"a", "b"} {
		c.patient(disk, id)
		_, err := peer.Blobs.Put("video/webm", []byte(id))
		c.must(err)
	}
	c.must(filepath.WalkDir(filepath.Join(dir, "packs"), func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		c.must(err)
		data[len(data)-1] ^= 1
		return os.WriteFile(path, data, 0o600)
	}))
	n := c.node(disk)
	n.Dir, n.copies = t.TempDir(), nil
	n.carry = n.couriers()
	n.carry.peers = func() []blobs.Line { return []blobs.Line{near{&blobs.Keeper{Store: peer.Blobs}}} }
	read := func(ctx context.Context, refs []blobs.Ref) error { return n.carry.complete(ctx, refs, true) }
	job := scrub.Job{Name: "blob-content", Budget: 10, Pass: n.nextBlobs(read)}
	all, err := scrub.Open(filepath.Join(n.Dir, "CHECKS"), c.trust.Keys, c.now, c.log, job).RunDay(t.Context())
	c.must(err)
	if all[0].Cost != 2 || all[0].Oldest.IsZero() || disk.Blobs.Damaged() != 2 {
		t.Errorf("%+v found %d damaged files", all, disk.Blobs.Damaged())
	}
	for id, ref := range c.media {
		if data, err := disk.Blobs.Chunk(ref, 0); string(data) != string(id) {
			t.Errorf("the recording of %s: %q, %v", id, data, err)
		}
	}
}
