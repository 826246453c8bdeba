package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"os/signal"
	"strings"
	"time"

	"github.com/go-json-experiment/json"
	"golang.org/x/term"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
)

// operator is somebody who changes the county by this tool, under their own name.
type operator struct {
	at, login, passwordFile, code, lang string
	received                            byteCounter
}

// flags adds what every deed of an operator needs. Where it is done is the portal, or an
// operators' door on its own machine.
func (o *operator) flags(f *flag.FlagSet, at string) {
	f.StringVar(&o.at, at, "", "")
	f.StringVar(&o.login, "login", "", "")
	f.StringVar(&o.passwordFile, "password-file", "", "") // none: who sits here types it
	f.StringVar(&o.code, "code", "", "")                  // of the second factor
	f.StringVar(&o.lang, "lang", "en", "")
}

// mostAnswer bounds what a portal says: the largest is a file for an auditor.
const mostAnswer = 256 << 20

// said is the county's answer.
type said struct {
	Change string `json:"change"`
	Code   struct {
		Site  string `json:"site"`
		Code  string `json:"code"`
		Text  string `json:"text"`
		Until string `json:"until"`
	} `json:"code"`
}

// refused is what it says when it does not do it.
type refused struct {
	Refused string `json:"refused"`
	Words   string `json:"words"`
}

// password is that of the operator.
func (o *operator) password() (string, error) {
	return unseen("password of "+o.login, o.passwordFile, "a password is needed: type it, or name a file that holds it (--password-file)")
}

// typed is what somebody types, or a program pipes, here: one line for each question.
var typed = bufio.NewReader(os.Stdin)

// unseen reads a secret from a file, or from whoever sits here, unseen: never from the command
// line, where others see it.
func unseen(what, file, needed string) (string, error) {
	from := typed
	if file != "" {
		f, err := os.Open(file)
		if err != nil {
			return "", err
		}
		defer f.Close()
		from = bufio.NewReader(io.LimitReader(f, 1<<10))
	} else if interactive() {
		secret, err := readHidden(what)
		if err != nil {
			return "", err
		}
		from = bufio.NewReader(strings.NewReader(secret + "\n"))
	}
	line, err := from.ReadString('\n')
	if line = strings.TrimRight(line, "\r\n"); line == "" {
		if errors.Is(err, io.EOF) {
			err = nil
		}
		return "", errors.Join(errors.New(needed), err)
	}
	return line, nil
}

func interactive() bool { return term.IsTerminal(int(os.Stdin.Fd())) }

// readHidden prompts without echo, and turns echo back on after Ctrl-C too.
func readHidden(prompt string) (string, error) {
	fd := int(os.Stdin.Fd())
	state, err := term.GetState(fd)
	if err != nil {
		return "", err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	fmt.Fprintf(os.Stderr, "%s: ", prompt)
	defer fmt.Fprintln(os.Stderr)
	var secret []byte
	done := make(chan error, 1)
	go func() {
		var err error
		secret, err = term.ReadPassword(fd)
		done <- err
	}()
	select {
	case err := <-done:
		return string(secret), err
	case <-ctx.Done():
		return "", errors.Join(errors.New("interrupted"), term.Restore(fd, state))
	}
}

// address is where the password goes: in the clear to this machine alone.
func (o *operator) address() (*url.URL, error) {
	at := o.at
	if !strings.Contains(at, "://") {
		at = "http://" + at
	}
	u, err := url.Parse(at)
	if err != nil || u.Host == "" {
		return nil, fmt.Errorf("%s is no address: write https://portal.county.example, or 127.0.0.1:8300", o.at)
	}
	here := u.Hostname() == "localhost" || strings.HasSuffix(u.Hostname(), ".localhost")
	if ip, err := netip.ParseAddr(u.Hostname()); err == nil {
		here = ip.IsLoopback()
	}
	if u.Scheme != "https" && !here {
		return nil, fmt.Errorf("your password would cross the network in the clear to %s: name the portal's https address, or do this on the node's own machine", u.Host)
	}
	return u, nil
}

// do does an action under the operator's name.
func (o *operator) do(action protocol.ActionName, fields url.Values) (out said, err error) {
	err = o.post(nodeapi.OperatePath+string(action), fields, &out)
	return out, err
}

// post sends a form in the operator's name, and reads the answer.
func (o *operator) post(path string, fields url.Values, answer any) error {
	if o.at == "" || o.login == "" {
		return errors.New("say where, and who you are: the address of the portal or of a node's operators' door, and --login NAME")
	}
	to, err := o.address()
	if err != nil {
		return err
	}
	password, err := o.password()
	if err != nil {
		return err
	}
	if o.code == "" {
		o.code, err = unseen("one-time code of "+o.login, "", "a code of the second factor is needed: type it, or give --code")
		if err != nil {
			return err
		}
	}
	if path != nodeapi.CompliancePath {
		return o.send(to.JoinPath(path), password, fields, answer, 30*time.Second)
	}
	state := func() string {
		if n := o.received.Load(); n > 0 {
			return megabytes(n) + " received"
		}
		return "the county is collecting the records"
	}
	return withProgress("export", state, func() error {
		return o.send(to.JoinPath(path), password, fields, answer, 30*time.Minute)
	})
}

func (o *operator) send(to *url.URL, password string, fields url.Values, answer any, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to.String(), strings.NewReader(fields.Encode()))
	if err != nil {
		return err
	}
	req.SetBasicAuth(o.login, password)
	req.Header.Set(nodeapi.CodeHeader, o.code)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if o.lang == "zh" {
		req.Header.Set("Accept-Language", string(screen.Chinese))
	}
	stay := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	r, err := stay.Do(req) // the password goes where it was said, and nowhere else
	if err != nil {
		return fmt.Errorf("%s does not answer: see its address, and that a node runs", to.Host)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(io.TeeReader(io.LimitReader(r.Body, mostAnswer), &o.received))
	var no refused
	switch {
	case r.StatusCode == http.StatusConflict && json.Unmarshal(body, &no) == nil:
		return fmt.Errorf("refused (%s): %s", no.Refused, no.Words)
	case err != nil || r.StatusCode != http.StatusOK:
		return fmt.Errorf("%s answers %s: %.200s", to.Host, r.Status, body)
	}
	return json.Unmarshal(body, answer)
}
