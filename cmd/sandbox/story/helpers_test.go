package story

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/outsider"
)

func TestMain(m *testing.M) { countytest.Main(m) }

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// awaitText waits until a page has the phrases, and lacks those that begin with "!".
func awaitText(ctx context.Context, t *testing.T, b *outsider.Browser, path string, phrases ...string) {
	t.Helper()
	retry(ctx, t, func() error {
		p, err := b.Open(ctx, path)
		if err != nil {
			return err
		}
		for _, phrase := range phrases {
			if text, absent := strings.CutPrefix(phrase, "!"); p.Says(text) == absent {
				return fmt.Errorf("%s: want %q in %q", path, phrase, p.Text)
			}
		}
		return nil
	})
}

// retry repeats a request through elections, as a client does after 503.
func retry(ctx context.Context, t *testing.T, request func() error) {
	t.Helper()
	noError(t, outsider.Until(ctx, request))
}
