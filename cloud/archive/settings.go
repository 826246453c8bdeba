package archive

import (
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"xiangyi/replication/store"
)

// Settings is the section "backups" of a node's configuration. It says how often backups are made, and where they are
// kept: in a folder, or in a bucket of a store that speaks S3.
type Settings struct {
	Dir     string     `json:"dir" is:"file"`
	S3      S3Settings `json:"s3"`
	Hours   int        `json:"hours"`   // between two of all records; 0: 24
	Minutes int        `json:"minutes"` // between two of what came since; 0 or less: 1
	Keep    int        `json:"keep"`    // whole ones, each with what came since; 0: 7

	Weekly  int `json:"weekly,omitzero"`  // weeks of which one full backup is kept too; 0: 4, below 0: none
	Monthly int `json:"monthly,omitzero"` // months likewise; 0: 3
}

// S3Settings names a bucket.
type S3Settings struct {
	Endpoint string `json:"endpoint"` // host:port
	Bucket   string `json:"bucket"`
	Prefix   string `json:"prefix"`
	Region   string `json:"region"`
	Style    string `json:"style"` // "path" or "virtual"; empty: by the endpoint
	Key      string `json:"key"`
	Secret   string `json:"secret" is:"file"` // file that holds the key's secret, and nothing else
	CA       string `json:"ca" is:"file"`     // file of the authority whose certificate the store has; empty: one that this machine knows
}

// Place is where they lie; it names none when the configuration does not.
func (b *Settings) Place() (Config, error) {
	c := Config{Dir: b.Dir}
	if b.S3.Bucket == "" && b.S3.Endpoint == "" {
		return c, nil
	}
	if b.Dir != "" || b.S3.Bucket == "" || b.S3.Endpoint == "" {
		return c, errors.New("configuration: backups need a dir, or an s3 with endpoint and bucket")
	}
	secret, err := os.ReadFile(b.S3.Secret)
	if err != nil {
		return c, fmt.Errorf("configuration: backups.s3.secret: %w", err)
	}
	c.S3 = S3{Endpoint: b.S3.Endpoint, Bucket: b.S3.Bucket, Prefix: b.S3.Prefix, Region: b.S3.Region, Key: b.S3.Key, Secret: strings.TrimSpace(string(secret))}
	c.S3.Style = b.S3.Style
	if b.S3.CA == "" {
		return c, nil
	}
	root, err := os.ReadFile(b.S3.CA)
	c.S3.Root = x509.NewCertPool()
	if err != nil || !c.S3.Root.AppendCertsFromPEM(root) {
		return c, fmt.Errorf("configuration: backups.s3.ca %s holds no certificate: %w", b.S3.CA, err)
	}
	return c, nil
}

// Retention applies the defaults to the numbers of backups that are kept.
func (b *Settings) Retention() (keep, weekly, monthly int) {
	return cmp.Or(b.Keep, 7), max(0, cmp.Or(b.Weekly, 4)), max(0, cmp.Or(b.Monthly, 3))
}

// Pace is how long there is between two of all records, and of what came since.
func (b *Settings) Pace() (every, since time.Duration, err error) {
	if b.Hours < 0 || b.Keep < 0 {
		return 0, 0, errors.New("configuration: backups.hours and backups.keep are numbers above zero")
	}
	since = time.Duration(max(b.Minutes, 1)) * time.Minute
	return time.Duration(cmp.Or(b.Hours, 24)) * time.Hour, store.ScaledInterval(since), nil
}
