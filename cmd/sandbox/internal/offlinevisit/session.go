package offlinevisit

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

const signInPath = "/identity/signin"

// session is a member of staff at the desk or in the portal, who signs in whenever a page asks for it.
type session struct {
	account county.Account

	mu       sync.Mutex
	browsers map[county.Address]*formclient.Browser
}

func (s *session) browser(at county.Address) (*formclient.Browser, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if b, ok := s.browsers[at]; ok {
		return b, nil
	}
	b, err := formclient.NewBrowser(string(at))
	if err != nil {
		return nil, err
	}
	if s.browsers == nil {
		s.browsers = map[county.Address]*formclient.Browser{}
	}
	s.browsers[at] = b
	return b, nil
}

func (s *session) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, b := range s.browsers {
		b.Close()
	}
}

// open returns a page, whatever its status.
func (s *session) open(ctx context.Context, at county.Address, path string) (*formclient.Page, error) {
	b, err := s.browser(at)
	if err != nil {
		return nil, err
	}
	page, err := b.Open(ctx, path)
	if err != nil {
		return nil, err
	}
	if !needsSignIn(page) {
		return page, nil
	}
	if _, err := b.SignIn(ctx, s.account.Login, s.account.Password); err != nil {
		return nil, fmt.Errorf("sign in as %s: %w", s.account.Login, err)
	}
	page, err = b.Open(ctx, path)
	if err != nil {
		return nil, err
	}
	if needsSignIn(page) {
		return nil, fmt.Errorf("sign in as %s: the password is not accepted", s.account.Login)
	}
	return page, nil
}

func needsSignIn(p *formclient.Page) bool {
	return p.URL.Path == signInPath || p.Status == http.StatusUnauthorized
}

// submit fills in a page's form, and returns the path of the page that follows.
func (s *session) submit(ctx context.Context, at county.Address, path, action string, values map[string]string) (string, error) {
	page, err := s.open(ctx, at, path)
	if err != nil {
		return "", err
	}
	form, err := page.Form(action)
	if err != nil {
		return "", err
	}
	for _, f := range form.Fields { // a radio button can be chosen by its label
		if label := values[f.Name]; f.Type == "radio" && label != "" && strings.HasPrefix(f.Label, label) {
			values[f.Name] = f.Value
		}
	}
	b, err := s.browser(at)
	if err != nil {
		return "", err
	}
	page, err = b.Submit(ctx, form, values)
	if err != nil {
		return "", err
	}
	return page.URL.Path, page.OK()
}
