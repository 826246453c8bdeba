package county

import (
	"context"
	"errors"
	"fmt"

	"xiangyi/cmd/sandbox/formclient"
)

// Password is an account's present one: the plan's, unless SignIn had to change it.
func (c *County) Password(login string) string {
	if changed, ok := c.passwords.Load(login); ok {
		return changed.(string)
	}
	return c.Plan.Account(login).Password
}

// OpenStaff returns a browser that is signed in where an account works: at its station's desk, or at the first node's
// portal. The caller closes it.
func (c *County) OpenStaff(ctx context.Context, login string) (*formclient.Browser, error) {
	at := c.Plan.Nodes[0].Portal
	for _, s := range c.Plan.Stations {
		if string(s.Site) == c.Plan.Account(login).Where {
			at = s.Desk
		}
	}
	b, err := formclient.NewBrowser(string(at))
	if err != nil {
		return nil, err
	}
	if err := c.SignIn(ctx, b, at, login); err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// SignIn signs a member of staff in at a portal or desk. It changes a first password and enrols the second factor where
// the pages ask for that.
func (c *County) SignIn(ctx context.Context, b *formclient.Browser, at Address, login string) error {
	err := c.signIn(ctx, b, at, login)
	if !errors.Is(err, formclient.ErrEnrolmentCode) || login == securityOfficer {
		return err
	}
	code, err := c.enrolmentCode(ctx, login)
	if err != nil {
		return fmt.Errorf("fetch the enrolment code of %s: %w", login, err)
	}
	b.EnrolWith(code)
	return c.signIn(ctx, b, at, login)
}

const securityOfficer = "security"

// enrolmentCode asks the security officer, for an account that an earlier release made without the demo's code.
func (c *County) enrolmentCode(ctx context.Context, login string) (string, error) {
	officer, err := c.OpenStaff(ctx, securityOfficer)
	if err != nil {
		return "", err
	}
	defer officer.Close()
	p, err := officer.Open(ctx, "/identity/staff/"+string(c.Plan.Account(login).Staff))
	if err != nil {
		return "", err
	}
	return p.EnrolmentCode(), nil
}

func (c *County) signIn(ctx context.Context, b *formclient.Browser, at Address, login string) error {
	password := c.Password(login)
	credentials := map[string]string{"login": login, "password": password}
	p, err := b.Press(ctx, "http://"+string(at)+"/identity/signin", "/identity/enter", credentials)
	if err != nil {
		return fmt.Errorf("sign in as %s: %w", login, err)
	}
	if p, err = b.PassFactor(ctx, p); err != nil {
		return fmt.Errorf("give the second factor of %s: %w", login, err)
	}
	f, err := p.Form("/do/identity.set-password")
	if err != nil {
		return nil // no new password is asked for
	}
	password += "-2"
	if p, err = b.Send(ctx, f, map[string]string{"secret.text": password, "secret.again": password}); err != nil {
		return fmt.Errorf("change the first password of %s: %w", login, err)
	}
	c.passwords.Store(login, password)
	if _, err := b.PassFactor(ctx, p); err != nil {
		return fmt.Errorf("enrol the second factor of %s: %w", login, err)
	}
	return nil
}
