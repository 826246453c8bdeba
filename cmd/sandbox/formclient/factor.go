package formclient

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/otp"
)

const (
	factorPath    = "/identity/factor"
	computerPath  = "/identity/computer"
	verifyAction  = "/identity/verify"
	beginAction   = "/do/identity.begin-factor"
	confirmAction = "/do/identity.confirm-factor"
	bindAction    = "/do/identity.bind-computer"
)

// DemoEnrolmentCode is that of the accounts that a demonstration begins with.
const DemoEnrolmentCode = "2468-2468-2468"

var (
	enrolmentCode   = regexp.MustCompile(`<code>(\d{4}-\d{4}-\d{4})</code>`)
	holderAttribute = regexp.MustCompile(`data-holder="([^"]+)"`)
	nowAttribute    = regexp.MustCompile(`data-now="(\d+)"`)
	secretText      = regexp.MustCompile(`(?:[A-Z2-7]{4} ){7}[A-Z2-7]{4}`)
	paperCode       = regexp.MustCompile(`<code>(\d{4} \d{4})</code>`)
)

// ErrEnrolmentCode means that an account was not enrolled with the code that was tried.
var ErrEnrolmentCode = errors.New("the enrolment code was not accepted")

// submitter sends a form, and returns the page that follows.
type submitter func(f *Form, values map[string]string) (*Page, error)

// passFactor gives the PIN of the account's ComputerOf, or enrols. A PIN, unlike a code, signs in as often as a test likes.
func passFactor(p *Page, app *authenticator, submit submitter) (*Page, error) {
	if p.URL.Path != factorPath {
		return p, nil
	}
	f, err := p.Form(verifyAction)
	if err != nil {
		return enrol(p, app, submit)
	}
	computer, err := ComputerOf(p.submatch(holderAttribute))
	if err != nil {
		return nil, err
	}
	now, err := strconv.ParseInt(p.submatch(nowAttribute), 10, 64)
	if err != nil {
		return nil, fmt.Errorf("read the host's time: %w", err)
	}
	signed, err := computer.signIn(now)
	if err != nil {
		return nil, err
	}
	return submit(f, signed)
}

// enrol sets up codes, confirms them with one from paper, and sets a PIN for the account's ComputerOf.
func enrol(p *Page, app *authenticator, submit submitter) (*Page, error) {
	if begin, err := p.Form(beginAction); err == nil {
		typed := map[string]string{}
		if bytes.Contains(p.Body, []byte(`name="enrolment"`)) { // the last release, which upgrades start from, asks for none
			typed["enrolment"] = cmp.Or(app.enrolment, DemoEnrolmentCode)
		}
		if p, err = submit(begin, typed); err != nil {
			if len(typed) > 0 {
				err = fmt.Errorf("%w: %w", ErrEnrolmentCode, err)
			}
			return nil, err
		}
	}
	confirm, err := p.Form(confirmAction)
	if err != nil {
		return nil, err
	}
	if err := app.read(p); err != nil {
		return nil, err
	}
	if p, err = submit(confirm, map[string]string{"code": app.takePaper(), "next": computerPath}); err != nil {
		return nil, err
	}
	bind, err := p.Form(bindAction)
	if err != nil {
		return nil, err
	}
	computer, err := ComputerOf(p.submatch(holderAttribute))
	if err != nil {
		return nil, err
	}
	return submit(bind, map[string]string{"public": computer.Public, "next": confirm.Get("next")})
}

// EnrolmentCode is the first one that a security officer's page shows, or empty.
func (p *Page) EnrolmentCode() string { return p.submatch(enrolmentCode) }

// EnrolWith gives the code for the next enrolment, in place of DemoEnrolmentCode.
func (b *Browser) EnrolWith(code string) { b.authenticator.enrolment = code }

func (p *Page) submatch(pattern *regexp.Regexp) string {
	if found := pattern.FindSubmatch(p.Body); found != nil {
		return string(found[1])
	}
	return ""
}

// PassFactorInTab is Browser.PassFactor for a real browser. eval returns what a script gives, and follow runs one and
// waits for the page that it leads to. An empty enrolment code stands for DemoEnrolmentCode.
func PassFactorInTab(enrolment string, eval func(script string) string, follow func(script string)) error {
	current := func() (*Page, error) {
		at, err := url.Parse(eval("location.href"))
		if err != nil {
			return nil, err
		}
		return (&Page{URL: at, Body: []byte(eval("document.documentElement.outerHTML"))}).parse()
	}
	p, err := current()
	if err != nil {
		return err
	}
	_, err = passFactor(p, &authenticator{enrolment: enrolment}, func(f *Form, values map[string]string) (*Page, error) {
		typed, err := json.Marshal(values)
		if err != nil {
			return nil, err
		}
		follow(fmt.Sprintf(`{ const f = document.querySelector('form[action=%q]');
			for (const [name, value] of Object.entries(%s ?? {})) f.elements[name].value = value;
			f.submit(); }`, f.Action, typed))
		return current()
	})
	return err
}

// authenticator is the phone and the sheet of paper of whoever enrolled in a Browser.
type authenticator struct {
	enrolment string // the code that they were handed
	secret    []byte
	paper     []string
	step      int64 // of the last timed code that was given out
}

func (a *authenticator) read(p *Page) error {
	secret, err := base32.StdEncoding.DecodeString(strings.ReplaceAll(secretText.FindString(p.Text), " ", ""))
	if err != nil {
		return fmt.Errorf("read the factor's secret: %w", err)
	}
	*a = authenticator{secret: secret}
	for _, found := range paperCode.FindAllSubmatch(p.Body, -1) {
		a.paper = append(a.paper, string(found[1]))
	}
	if len(secret) == 0 || len(a.paper) == 0 {
		return fmt.Errorf("the page shows no secret or no paper codes: %s", p.Short())
	}
	return nil
}

func (a *authenticator) takePaper() string {
	code := a.paper[0]
	a.paper = a.paper[1:]
	return code
}

// Code gives an unused code of the factor that was enrolled in this Browser, as xyctl needs one for each command. When
// the paper is used up, it waits for the phone's next code.
func (b *Browser) Code(ctx context.Context) (string, error) {
	a := &b.authenticator
	if a.secret == nil {
		return "", errors.New("no second factor was enrolled in this browser")
	}
	if len(a.paper) > 0 {
		return a.takePaper(), nil
	}
	a.step = max(a.step+1, otp.Step(time.Now()))
	for a.step > otp.Step(time.Now())+1 {
		if err := protocol.Pause(ctx, time.Second); err != nil {
			return "", err
		}
	}
	return otp.Code(a.secret, a.step), nil
}
