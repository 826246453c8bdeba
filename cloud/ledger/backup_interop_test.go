package ledger

import (
	"bytes"
	"io"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/archivetest"
)

func TestInteropBackupToALockedS3Bucket(t *testing.T) {
	place, err := archive.Open(archive.Config{S3: archivetest.Seaweed(t)})
	if err != nil {
		t.Fatal(err)
	}
	c, leader, first := chained(t, place)
	if _, _, err := c.proven(place, c.trust()); err != nil {
		t.Errorf("restore a full backup and its increments: %v", err)
	}
	if _, err := leader.BackupTo(t.Context(), place, time.Unix(2e9, 0), 1); err != nil {
		t.Fatal(err)
	}
	if _, err := place.Open(t.Context(), first.Name); err == nil {
		t.Error("the expired backup stays")
	}

	multipart := bytes.Repeat([]byte("abc"), 3<<20)
	if err := place.Put(t.Context(), "large", func(w io.Writer) error {
		_, err := w.Write(multipart)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	in, err := place.Open(t.Context(), "large")
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	if got, err := io.ReadAll(in); err != nil || !bytes.Equal(got, multipart) {
		t.Errorf("read %d bytes: %v", len(got), err)
	}
}
