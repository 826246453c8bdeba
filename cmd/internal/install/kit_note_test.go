package install

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/seal"
)

func TestEachChangeOutdatesTheKitUntilItIsExportedAgain(t *testing.T) {
	m, c, f := installed(t, map[string]any{"s3": map[string]any{"bucket": "county", "secret": "s3.secret"}})
	config := m.Config(Cloud)
	write := func(path, text string) { must(t, os.WriteFile(path, []byte(text), 0o600)) }
	write(filepath.Join(m.Etc, "s3.secret"), "password")
	if at, changed, err := KitChanges(config, nil); !at.IsZero() || changed != nil || err != nil {
		t.Fatalf("without an export: %v %v %v", at, changed, err)
	}
	secrets := func() seal.Secrets {
		s, err := boot.Secrets(f.Secrets, nil)
		must(t, err)
		return s
	}
	for _, step := range []struct {
		want   string
		change func()
	}{
		{"keys", func() {
			must(t, boot.ChangeLater(f.Secrets, nil, func(s *seal.Secrets) error { return s.Draw(rand.Reader) }))
		}},
		{"erasures", func() { must(t, secrets().Persons.Forget("p1", 0)) }},
		{"", func() { must(t, boot.WriteSecrets(f.Secrets, secrets())) }},
		{"", func() { must(t, c.CA.Renew(f.TLS.Cert, nil, time.Now())) }},
		{"", func() { must(t, m.MarkFounded()) }},
		{"addresses", func() { write(config, strings.ReplaceAll(content(t, config), ":7400", ":7401")) }},
		{"settings", func() { write(config, strings.ReplaceAll(content(t, config), `"county"`, `"other"`)) }},
		{"settings", func() { write(filepath.Join(m.Etc, "s3.secret"), "another") }},
		{"ca", func() {
			other, err := newCA(time.Now())
			must(t, err)
			write(f.TLS.CA, string(other.Cert))
		}},
	} {
		must(t, ExportKit(config, nil, filepath.Join(t.TempDir(), "kit")))
		step.change()
		at, changed, err := KitChanges(config, nil)
		if got := strings.Join(changed, " "); at.IsZero() || got != step.want || err != nil {
			t.Errorf("changed %q, want %q: %v", got, step.want, err)
		}
	}
}
