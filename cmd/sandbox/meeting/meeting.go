// Package meeting introduces two counties to each other as their people do it: an operator pastes the other county's
// card into a form, and a security officer types the fingerprint that somebody there reads out. It knows pages, and
// nothing behind them.
package meeting

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
)

// Office is where a county's people sign in, and who they are.
type Office struct {
	Portal             string // host:port
	Operator, Security Login
}

// Login is somebody's account: the password that they were given, and the one that they choose.
type Login struct{ Name, First, Own string }

const page = "/away/neighbours"

var (
	cardText    = regexp.MustCompile(`XYC1-[A-Za-z0-9_-]+`)
	fingerprint = regexp.MustCompile(`\b[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}\b`)
)

// people are an office's, signed in.
type people struct{ operator, security *formclient.Browser }

// Introduce has two counties trust each other.
func Introduce(ctx context.Context, one, two Office) error {
	var there [2]people
	var cards, prints [2]string
	for i, o := range []Office{one, two} {
		var err error
		if there[i], err = o.open(ctx); err != nil {
			return err
		}
		defer there[i].close()
		if cards[i], prints[i], err = there[i].card(ctx); err != nil {
			return err
		}
	}
	for i := range there {
		if err := there[i].meet(ctx, cards[1-i], prints[1-i]); err != nil {
			return err
		}
	}
	return nil
}

func (o *Office) open(ctx context.Context) (p people, err error) {
	if p.operator, err = o.enter(ctx, o.Operator); err == nil {
		p.security, err = o.enter(ctx, o.Security)
	}
	return p, err
}

func (o *Office) enter(ctx context.Context, l Login) (*formclient.Browser, error) {
	b, err := formclient.NewBrowser(o.Portal)
	if err != nil {
		return nil, err
	}
	return b, Enter(ctx, b, l)
}

// Enter signs somebody in, as soon as their account is there: a county that has just begun makes it within seconds.
func Enter(ctx context.Context, b *formclient.Browser, l Login) error {
	return formclient.Until(ctx, func() error { return b.EnterStaff(ctx, l.Name, l.First, l.Own) })
}

func (p people) close() {
	p.operator.Close()
	p.security.Close()
}

// card reads this county's card and its fingerprint. A county that has just begun prints it within seconds.
func (p people) card(ctx context.Context) (text, print string, err error) {
	shown, err := p.operator.Await(ctx, page, func(shown *formclient.Page) error {
		if !cardText.MatchString(shown.Text) {
			return fmt.Errorf("no card on %s", shown.Short())
		}
		return nil
	})
	if err != nil {
		return "", "", err
	}
	text = cardText.FindString(shown.Text)
	return text, fingerprint.FindString(strings.ReplaceAll(shown.Text, text, "")), nil
}

// meet takes up another county.
func (p people) meet(ctx context.Context, card, print string) error {
	if _, err := p.operator.Press(ctx, page, "/do/away.introduce", map[string]string{"text": card}); err != nil {
		return err
	}
	list, err := p.security.Open(ctx, page)
	if err != nil {
		return err
	}
	l, err := list.Link(page + "/")
	if err != nil {
		return err
	}
	if _, err := p.security.Press(ctx, l.Href, "/do/away.trust", map[string]string{"read": print}); err != nil {
		return err
	}
	_, err = p.security.AwaitText(ctx, page, "可以互通") // a new county writes its agreements within seconds
	return err
}
