package desk

import (
	"bufio"
	"context"
	"fmt"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

// replicationLimit bounds the wait for one record from another site.
const replicationLimit = 30 * time.Second

// workplace is a member of staff at a browser, which keeps the event stream of the page that it shows.
type workplace struct {
	browser *formclient.Browser
	leave   context.CancelFunc // ends the stream
}

func openWorkplace(ctx context.Context, at county.Address, account county.Account) (*workplace, error) {
	b, err := formclient.NewBrowser(string(at))
	if err != nil {
		return nil, err
	}
	if _, err := b.SignIn(ctx, account.Login, account.Password); err != nil {
		return nil, fmt.Errorf("sign in as %s: %w", account.Login, err)
	}
	return &workplace{browser: b, leave: func() {}}, nil
}

func (w *workplace) close() {
	w.leave()
	w.browser.Close()
}

// request is what leads a browser to another page.
type request func(context.Context, *formclient.Browser) (*formclient.Page, error)

func link(address string) request {
	return func(ctx context.Context, b *formclient.Browser) (*formclient.Page, error) {
		return b.Open(ctx, address)
	}
}

// submit sends a page's form for an action.
func submit(p *formclient.Page, action string, values map[string]string) request {
	return func(ctx context.Context, b *formclient.Browser) (*formclient.Page, error) {
		f, err := p.Form("/do/" + action)
		if err != nil {
			return nil, err
		}
		return b.Submit(ctx, f, values)
	}
}

// navigate goes to another page, and returns how long that took.
func (w *workplace) navigate(ctx context.Context, r request) (*formclient.Page, time.Duration, error) {
	w.leave()
	began := time.Now()
	p, err := r(ctx, w.browser)
	took := time.Since(began)
	if err != nil {
		return nil, 0, err
	}
	if err := p.OK(); err != nil {
		return nil, 0, err
	}
	return p, took, w.watch(ctx, func(string, string) {}, p)
}

func (w *workplace) open(ctx context.Context, address string) (*formclient.Page, error) {
	p, _, err := w.navigate(ctx, link(address))
	return p, err
}

// watch replaces the browser's stream. Another goroutine calls seen with each line of data and its event's name.
func (w *workplace) watch(ctx context.Context, seen func(event, data string), pages ...*formclient.Page) error {
	w.leave()
	ctx, w.leave = context.WithCancel(ctx)
	stream, err := w.browser.SharedStream(ctx, pages...)
	if err != nil {
		return err
	}
	go func() {
		defer stream.Close()
		lines, event := bufio.NewReader(stream), ""
		for {
			line, err := lines.ReadString('\n')
			if err != nil {
				return
			}
			if name, ok := strings.CutPrefix(line, "event: "); ok {
				event = strings.TrimSpace(name)
			} else if data, ok := strings.CutPrefix(line, "data: "); ok {
				seen(event, data)
			}
		}
	}()
	return nil
}

// await reloads a page until it is ready.
func (w *workplace) await(ctx context.Context, address string, ready func(*formclient.Page) error) (*formclient.Page, error) {
	ctx, cancel := context.WithTimeout(ctx, replicationLimit)
	defer cancel()
	return w.browser.Await(ctx, address, ready)
}
