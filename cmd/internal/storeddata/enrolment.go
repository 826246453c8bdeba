package storeddata

import (
	"context"
	"fmt"
	"regexp"

	"xiangyi/cmd/sandbox/formclient"
)

var printedReset = regexp.MustCompile(`shown once: (\S+)\nEnrolment code.*: (\S+)`)

// enrol signs in an account that never enrolled a second factor, in a county whose security officer has not either. As
// in the runbook, a node resets the officer, who then reads the account's code.
func (in Installation) enrol(ctx context.Context, b *formclient.Browser, login, password string) error {
	at, err := in.Addresses(Node)
	if err != nil {
		return err
	}
	out, err := in.Xyctl(ctx, "admin", "reset", "--node", at.Ops, "--account", "security")
	if err != nil {
		return err
	}
	printed := printedReset.FindStringSubmatch(out)
	if printed == nil {
		return fmt.Errorf("admin reset printed %q", out)
	}
	officer, err := formclient.NewBrowser(at.Portal)
	if err != nil {
		return err
	}
	defer officer.Close()
	officer.EnrolWith(printed[2])
	if err := officer.EnterStaff(ctx, "security", printed[1], printed[1]+"-own"); err != nil {
		return fmt.Errorf("sign the security officer in: %w", err)
	}
	list, err := officer.Open(ctx, "/identity/enrolment-codes")
	if err != nil {
		return err
	}
	code := regexp.MustCompile(`\b` + login + `\s+(\d{4}-\d{4}-\d{4})`).FindStringSubmatch(list.Text)
	if code == nil {
		return fmt.Errorf("no enrolment code is listed: %s", list.Short())
	}
	b.EnrolWith(code[1])
	_, err = b.SignIn(ctx, login, password)
	return err
}
