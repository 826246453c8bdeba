package joins

import (
	"context"
	"net/http"

	"xiangyi/cmd/sandbox/outsider"
)

// Who uses a page: the first patient at the kiosk, or staff by login.
const (
	kiosk      = "kiosk"
	doctor     = "doctor1"
	operator   = "operator"
	supervisor = "supervisor"
)

// What the console says.
const (
	refusesConnections = "对方拒绝连接"
	timedOut           = "对方应答超时"
	backlog            = "条，系统会自动重试"
	invalidResponse    = "没有得到有效的应答"
)

type fields = map[string]string

func (r *run) browser(ctx context.Context, who string) (*outsider.Browser, error) {
	if who == kiosk {
		return r.Kiosk(ctx)
	}
	if b := r.staff[who]; b != nil {
		return b, nil
	}
	b, err := r.county.OpenStaff(ctx, who)
	if err != nil {
		return nil, err
	}
	r.closers = append(r.closers, b.Close)
	r.staff[who] = b
	return b, nil
}

// checks reloads a page until it passes a check.
func (r *run) checks(who, path string, check func(*outsider.Page) error) action {
	return eventually(func(ctx context.Context) error {
		b, err := r.browser(ctx, who)
		if err != nil {
			return err
		}
		p, err := b.Open(ctx, path)
		if err != nil {
			return err
		}
		if p.URL.Path == "/identity/signin" {
			delete(r.staff, who) // the session has timed out
		}
		return check(p)
	})
}

func (r *run) sees(who, path string, words ...string) action {
	return r.checks(who, path, func(p *outsider.Page) error { return contains(path, p.Text, words...) })
}

// shows waits for words on a system's page of the console.
func (r *run) shows(system string, words ...string) action {
	return r.sees(operator, "/delivery/system/"+system, words...)
}

// submit waits until a page offers an action, and submits its form.
func (r *run) submit(ctx context.Context, who, path, name string, values fields) (p *outsider.Page, err error) {
	var f *outsider.Form
	if err := r.checks(who, path, func(p *outsider.Page) (err error) {
		f, err = p.Form("/do/" + name)
		return err
	})(ctx); err != nil {
		return nil, err
	}
	b, err := r.browser(ctx, who)
	if err == nil {
		err = eventually(func(ctx context.Context) (err error) { // through an election; the form's key prevents a repeat
			if p, err = b.Submit(ctx, f, values); err == nil && p.Status >= http.StatusInternalServerError {
				err = p.OK()
			}
			return err
		})(ctx)
	}
	if err != nil {
		return nil, err
	}
	return p, p.OK()
}

func (r *run) press(who, path, name string, values fields) action {
	return func(ctx context.Context) error {
		_, err := r.submit(ctx, who, path, name, values)
		return err
	}
}
