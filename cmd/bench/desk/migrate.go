package desk

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/codec/otp"
)

var plaintextKey = regexp.MustCompile(`,\s*"plaintext": true`)

// useOldFiles gives a station the files of release 0.6, which later releases still read. That release refuses a device's
// key "plaintext", and has no keystore by default.
func useOldFiles(c *county.County, site county.Name) error {
	config := filepath.Join(c.Dir, string(site)+".json")
	text, err := os.ReadFile(config)
	if err != nil {
		return err
	}
	if err := os.WriteFile(config, plaintextKey.ReplaceAll(text, nil), 0o600); err != nil {
		return err
	}
	key, err := c.KeyOf(site)
	if err != nil {
		return err
	}
	for _, extension := range []string{".json", ".key"} {
		file := filepath.Join(c.Dir, "trust", string(site)+extension)
		secret, err := key.ReadFile(file)
		if err != nil {
			return fmt.Errorf("unseal: %w", err)
		}
		if err := os.WriteFile(file, secret, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// signIn also satisfies release 0.6, which refuses a password that comes without the one-time code.
func signIn(ctx context.Context, b *outsider.Browser, account county.Account) error {
	_, refused := b.SignIn(ctx, account.Login, account.Password)
	if refused == nil {
		return nil
	}
	_, err := b.Press(ctx, "/identity/signin", "/identity/enter", map[string]string{
		"login":    account.Login,
		"password": account.Password,
		"code":     otp.Code(account.FactorSecret(), otp.Step(time.Now())),
	})
	if err != nil {
		return errors.Join(refused, err)
	}
	return nil
}

// awaitOlderProgram gives a county two rounds of its chores, in which it learns that a station is behind. Only then do
// its signatures hold the certificate that release 0.6 needs.
func (b *benchmark) awaitOlderProgram(ctx context.Context) error {
	if len(b.counties) == 1 || b.awaited {
		return nil
	}
	b.awaited = true
	select {
	case <-time.After(2*time.Minute + 10*time.Second):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
