package main

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol/care/service/people/identity"
)

// adminReset gives an administrator who cannot sign in a new first password.
func adminReset(out io.Writer, args []string) error {
	var node, login string
	if err := options("admin reset", args, func(f *flag.FlagSet) {
		f.StringVar(&node, "node", "", "")
		f.StringVar(&login, "account", "", "")
	}); err != nil {
		return err
	}
	if node == "" || login == "" {
		return errors.New("--node (the local node's ops address) and --account (the administrator's login) are needed")
	}
	password, err := identity.FirstPassword(rand.Reader)
	if err != nil {
		return err
	}
	code, err := identity.NewEnrolmentCode(rand.Reader)
	if err != nil {
		return err
	}
	salt := make([]byte, 16)
	_, _ = rand.Read(salt) // does not fail
	secret := identity.Secret{Text: password, Again: password, Salt: hex.EncodeToString(salt)}
	reset := identity.AdministratorReset{Login: login, Secret: secret, EnrolmentCode: code}
	change, err := fromConsole(node, "/admin/reset", reset)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "First password of %s, shown once: %s\n"+
		"Enrolment code for the second factor: %s\n"+
		"The code is valid for %d days.\n"+
		"The account is unlocked and active. Its sessions have ended and its second factor is removed.\n"+
		"Audit log entry: %s\n", login, password, code, identity.EnrolmentDays, change)
	return err
}

// fromConsole has the local node run an action that takes no login, and gives its entry in the audit log.
func fromConsole(node, path string, input any) (change string, err error) {
	body, err := json.Marshal(input)
	if err != nil {
		return "", err
	}
	return postToConsole(node, path, "application/json", body)
}

func postToConsole(node, path, contentType string, body []byte) (change string, err error) {
	to, err := (&operator{at: node}).address()
	if err != nil {
		return "", err
	}
	r, err := http.Post(to.JoinPath(path).String(), contentType, bytes.NewReader(body))
	if err != nil {
		return "", fmt.Errorf("%s %w", node, errSilent)
	}
	defer r.Body.Close()
	said, err := io.ReadAll(io.LimitReader(r.Body, mostStatus))
	if err != nil {
		return "", fmt.Errorf("read the answer of %s: %w", node, err)
	}
	if r.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s: %s", node, bytes.TrimSpace(said))
	}
	var done struct {
		Change string `json:"change"`
	}
	if err := json.Unmarshal(said, &done); err != nil {
		return "", fmt.Errorf("read the answer of %s: %w", node, err)
	}
	return done.Change, nil
}
