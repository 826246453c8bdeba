package archive

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestBackupsHaveOnePlace(t *testing.T) {
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("of the store\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	store := S3Settings{Endpoint: "s3.example:9000", Bucket: "county", Secret: secret}
	for name, tt := range map[string]struct {
		b    Settings
		good bool
	}{
		"none":              {Settings{}, true},
		"a folder":          {Settings{Dir: "/backup"}, true},
		"a store":           {Settings{S3: store}, true},
		"both":              {Settings{Dir: "/backup", S3: store}, false},
		"no bucket":         {Settings{S3: S3Settings{Endpoint: store.Endpoint, Secret: secret}}, false},
		"no secret":         {Settings{S3: S3Settings{Endpoint: store.Endpoint, Bucket: "county", Secret: secret + "?"}}, false},
		"no such authority": {Settings{S3: S3Settings{Endpoint: store.Endpoint, Bucket: "county", Secret: secret, CA: secret}}, false},
	} {
		c, err := tt.b.Place()
		if (err == nil) != tt.good || tt.good && tt.b.S3.Bucket != "" && c.S3.Secret != "of the store" {
			t.Errorf("%s: %+v, %v", name, c, err)
		}
	}
	if every, since, err := (&Settings{Minutes: -1}).Pace(); err != nil || every != 24*time.Hour || since != time.Minute {
		t.Errorf("no backups of what came since: %v, %v, %v", every, since, err)
	}
}
