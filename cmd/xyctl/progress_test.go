package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
)

func TestRestoreProgressFollowsTheBytesRead(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "a.xyb"), make([]byte, 400_000), 0o600); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		from, state := watchChain(archive.Folder(dir), ledger.Chain{Whole: "a.xyb"})
		err := progress{out: &out, every: 2 * time.Second, end: "\n"}.run("restore", state, func() error {
			file, err := from.Open(t.Context(), "a.xyb")
			if err != nil {
				return err
			}
			defer file.Close()
			_, err = io.CopyN(io.Discard, file, 100_000)
			time.Sleep(3 * time.Second)
			return err
		})
		want := "restore: started (0s)\nrestore: file 1 of 1, 0.1 MB of 0.4 MB (25%) read (2s)\nrestore: done (3s)\n"
		if err != nil || out.String() != want {
			t.Errorf("%v\n%s", err, &out)
		}
	})
}
