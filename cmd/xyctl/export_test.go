package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestACountyWithoutAKitIsExportedWithItsSecrets(t *testing.T) {
	backups, to := t.TempDir(), filepath.Join(t.TempDir(), "export")
	ops, secrets, _ := node(t, backups)
	in := installation{T: t}
	in.eventually("a backup of the demo's records", func() error {
		if s := look(t.Context(), ops).node; s == nil || !s.Leader || s.Seeding {
			return errors.New("not seeded yet")
		}
		if code, _, text := ctl("backup", "now", "--node", ops); code != 0 {
			return errors.New(text)
		}
		return nil
	})
	if code, _, text := ctl("export", "--secrets", secrets, "--backups", backups, "--out", to); code != 0 {
		t.Fatalf("exit %d: %s", code, text)
	}
	staff, err := os.ReadFile(filepath.Join(to, "tables", "staff.txt"))
	in.check(err)
	if !strings.Contains(string(staff), "doctor") {
		t.Errorf("the staff are %s", staff)
	}
}
