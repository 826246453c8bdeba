package formclient

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
)

// Until repeats a check ten times a second until it passes or the context ends.
func Until(ctx context.Context, check func() error) error {
	return Poll(ctx, 100*time.Millisecond, check)
}

// Poll is Until with a pause of the caller's. Its error is the last failure that the end of the context did not cause.
func Poll(ctx context.Context, pause time.Duration, check func() error) error {
	var last error
	for {
		err := check()
		if err == nil {
			return nil
		}
		if last == nil || ctx.Err() == nil {
			last = err
		}
		if protocol.Pause(ctx, pause) != nil {
			return fmt.Errorf("%w: %w", context.Cause(ctx), last)
		}
	}
}

// Await reloads a page until it answers 200 and passes a check, since what it shows may still be replicating.
func (b *Browser) Await(ctx context.Context, address string, check func(*Page) error) (p *Page, err error) {
	err = Until(ctx, func() (err error) {
		if p, err = b.Open(ctx, address); err != nil {
			return err
		}
		if err := p.OK(); err != nil {
			return err
		}
		return check(p)
	})
	return p, err
}

// AwaitText waits until a page says all the words.
func (b *Browser) AwaitText(ctx context.Context, address string, words ...string) (*Page, error) {
	return b.Await(ctx, address, func(p *Page) error {
		for _, w := range words {
			if !p.Says(w) {
				return fmt.Errorf("%s does not say %q: %s", address, w, p.Short())
			}
		}
		return nil
	})
}

// AwaitForm waits until a page has a form for an action.
func (b *Browser) AwaitForm(ctx context.Context, address, action string) (f *Form, err error) {
	_, err = b.Await(ctx, address, func(p *Page) (err error) {
		f, err = p.Form(action)
		return err
	})
	return f, err
}
