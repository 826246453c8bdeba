package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
)

// founders are the hospital and the first accounts of a county.
type founders struct {
	nodeapi.Founding
	accounts map[care.Role]*string // LOGIN=NAME
}

func (p *founders) flags(f *flag.FlagSet, defaults map[care.Role]string) {
	f.StringVar(&p.Hospital, "hospital", "", "")
	p.accounts = map[care.Role]*string{}
	for _, role := range care.Apart {
		p.accounts[role] = f.String(string(role), defaults[role], "")
	}
}

// draw validates the input and generates the first passwords.
func (p *founders) draw() error {
	for _, role := range care.Apart {
		account := *p.accounts[role]
		if account == "" {
			continue
		}
		login, name, ok := strings.Cut(account, "=")
		if !ok || slices.ContainsFunc(p.People, func(e identity.Enrolment) bool { return e.Login == login }) {
			return fmt.Errorf("--%s %s: people are written LOGIN=NAME, each with their own login", role, account)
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
		person := identity.Enrolment{
			ID:            care.ID(login),
			Login:         login,
			Name:          name,
			Organisation:  nodeapi.FoundingPlace,
			Roles:         []string{string(role)},
			Secret:        identity.Secret{Text: password, Again: password, Salt: hex.EncodeToString(salt)},
			EnrolmentCode: code,
		}
		raw, err := protocol.Encode(&person)
		if err == nil {
			err = protocol.Decode(raw, &person) // hashes the password, which Check requires
		}
		if err = cmp.Or(err, person.Check()); err != nil {
			return fmt.Errorf("--%s %s: %w", role, account, inWords(err))
		}
		p.People = append(p.People, person)
	}
	hospital := catalogue.OrganisationInput{ID: nodeapi.FoundingPlace, Name: p.Hospital, Type: catalogue.TypeCounty}
	if err := hospital.Check(); err != nil {
		return fmt.Errorf("--hospital: %w", inWords(err))
	}
	return inWords(identity.Founding{People: p.People}.Check())
}

// inWords replaces a refusal's code with its English text.
func inWords(err error) error {
	if refusal, ok := protocol.AsRefusal(err); ok {
		if words, err := screen.LoadWords(identity.Service().Screens, catalogue.Service().Screens); err == nil {
			return errors.New(words.Text(screen.English, refusal.Words, refusal.Args...))
		}
	}
	return err
}

var errInDoubt = errors.New("the accounts may have been created: if a second try is refused, these passwords are valid")

// send creates the accounts. It prints their passwords unless it is certain that they were not created.
func (p *founders) send(out io.Writer, node string) error {
	err := sendFounding(node, p.Founding)
	if err != nil && !errors.Is(err, errInDoubt) {
		return err
	}
	text := "First passwords, shown once:\n"
	for _, e := range p.People {
		text += fmt.Sprintf("%-10s %-16s %s\n", e.Roles[0], e.Login, e.Secret.Text)
	}
	text += "Enrolment codes for the second factor, which the first sign-in asks for:\n"
	for _, e := range p.People {
		text += fmt.Sprintf("  %s: %s\n", e.Login, e.EnrolmentCode)
	}
	_, unwritten := io.WriteString(out, text)
	return errors.Join(err, unwritten)
}

// found creates the first accounts of a county that is already running.
func found(out io.Writer, args []string) error {
	var node string
	var first founders
	if err := options("found", args, func(f *flag.FlagSet) {
		f.StringVar(&node, "node", "", "")
		first.flags(f, nil)
	}); err != nil {
		return err
	}
	if node == "" || first.Hospital == "" || *first.accounts[care.Operator] == "" || *first.accounts[care.Security] == "" {
		return errors.New("--node (the local node's ops address), --hospital, --operator and --security are needed")
	}
	if err := first.draw(); err != nil {
		return err
	}
	if err := first.send(out, node); err != nil {
		return err
	}
	_, err := fmt.Fprintln(out, "The county begins. Each of them signs in at the portal and chooses a password of their own.")
	return err
}

func sendFounding(node string, in nodeapi.Founding) error {
	to, err := (&operator{at: node}).address()
	if err != nil {
		return err
	}
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(context.Background(), http.MethodPost, to.JoinPath("/found").String(), bytes.NewReader(body))
	if err != nil {
		return err
	}
	r, err := http.DefaultClient.Do(req)
	if failed, ok := errors.AsType[*net.OpError](err); ok && failed.Op == "dial" {
		return fmt.Errorf("%s %w", node, errSilent)
	} else if err != nil {
		return fmt.Errorf("%s %w; %w", node, errSilent, errInDoubt)
	}
	defer r.Body.Close()
	said, _ := io.ReadAll(io.LimitReader(r.Body, mostStatus)) // what there is of it
	switch {
	case r.StatusCode >= http.StatusInternalServerError:
		return fmt.Errorf("%s; %w", bytes.TrimSpace(said), errInDoubt)
	case r.StatusCode != http.StatusOK:
		return errors.New(strings.TrimSpace(string(said)))
	}
	return nil
}
