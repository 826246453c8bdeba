package main

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/cmd/internal/programs"
)

func TestRecoverReturnsOnceTheNodeRunsItsSharedSettings(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	in := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	in.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--backups", "offsite", "--kit", "kit", in.base("n1"))
	ops := in.address("n1", 1)
	settings := `{"llm": {"url": "http://` + served(t, nil) + `/v1", "model": "m"}}`
	in.check(os.WriteFile(filepath.Join(in.root, "settings.json"), []byte(settings), 0o600))
	in.xyctl("", 0, "", "settings", "apply", "settings.json", "--node", ops)
	var version string
	in.eventually("the node runs them", func() error {
		s := look(t.Context(), ops).node
		if s == nil || !s.Leader || s.Settings.Running == "" {
			return errors.New("not yet")
		}
		version = s.Settings.Running
		return nil
	})
	in.xyctl("", 0, "backup: done", "backup", "now", "--node", ops)
	in.xyctl("spare", 0, "+08:00", "recover", "--rehearse", "--kit", "kit", in.base("spare"))
	if s := look(t.Context(), in.address("spare", 1)).node; s == nil || s.Settings.Running != version {
		t.Errorf("the rehearsal does not run the settings %s: %+v", version, s)
	}
}
