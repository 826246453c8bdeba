package formclient

import (
	"context"
	"fmt"
)

// SignIn signs staff in at a desk or the portal, with the second factor if that is asked for. A first password leaves
// them on the page that changes it.
func (b *Browser) SignIn(ctx context.Context, login, password string) (*Page, error) {
	p, err := b.Press(ctx, "/identity/signin", "/identity/enter", map[string]string{"login": login, "password": password})
	if err != nil {
		return p, err
	}
	return b.PassFactor(ctx, p)
}

// EnterStaff signs somebody in at a desk or the portal, who is there for the first time: a
// password that somebody else chose is changed into their own.
func (b *Browser) EnterStaff(ctx context.Context, login, first, own string) error {
	if _, err := b.SignIn(ctx, login, first); err != nil {
		return err
	}
	p, err := b.Press(ctx, "/identity/password", "/do/identity.set-password", map[string]string{"secret.text": own, "secret.again": own})
	if err != nil {
		return err
	}
	_, err = b.PassFactor(ctx, p)
	return err
}

// PassFactor goes on from a page that asks to enrol or give the second factor, and returns any other page as it is.
func (b *Browser) PassFactor(ctx context.Context, p *Page) (*Page, error) {
	return passFactor(p, &b.authenticator, func(f *Form, values map[string]string) (*Page, error) {
		next, err := b.Send(ctx, f, values)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Action, err)
		}
		return next, nil
	})
}
