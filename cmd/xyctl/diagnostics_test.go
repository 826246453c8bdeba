package main

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestDiagnosticsHoldStatusAndLogButNoSetting(t *testing.T) {
	in := installation{T: t}
	for ops, want := range map[string]map[string]string{
		served(t, well()[0].node): {"status.json": `"node":"n1"`, "log.txt": "node is open", "about.txt": "keys: demo ops"},
		unanswering(t):            {"doctor.txt": "[silent]", "metrics.txt": "not collected", "log.txt": "node is open"},
	} {
		dir := t.TempDir()
		config := fmt.Appendf(nil, `{"ops": %q, "demo": {"doctor1": "Demo-pass-1"}}`, ops)
		in.check(os.WriteFile(filepath.Join(dir, "cloud.json"), config, 0o600))
		in.check(os.WriteFile(filepath.Join(dir, "cloud.log"), []byte("node is open\n"), 0o600))
		to := filepath.Join(dir, "diagnostics.zip")
		for _, wantCode := range []int{0, 2} { // it overwrites nothing
			if code, _, text := ctl("diagnostics", "--dir", dir, "--out", to); code != wantCode {
				t.Fatalf("exit %d: %s", code, text)
			}
		}
		archive, err := zip.OpenReader(to)
		in.check(err)
		for _, f := range archive.File {
			content, err := fs.ReadFile(archive, f.Name)
			in.check(err)
			if text := string(content); !strings.Contains(text, want[filepath.Base(f.Name)]) || strings.Contains(text, "Demo-pass-1") {
				t.Errorf("%s holds %s", f.Name, text)
			}
		}
		if len(archive.File) != 5 {
			t.Errorf("%d files", len(archive.File))
		}
		in.check(archive.Close())
	}
}
