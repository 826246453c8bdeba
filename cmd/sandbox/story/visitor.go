package story

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
)

// The visitor is a resident of B who falls ill in A's village.
var visitorCard = county.Card{Name: "林示甲", Number: "990101195203091226"}

const (
	visitorPhone      = "13800138071"
	visitorHostPhone  = "13800138072" // of the relative with whom she stays
	visitorOldAddress = "示例县桥头3组"
	visitorAddress    = "示例县桥头三组9号"
	visitorDiagnosis  = "急性胃肠炎"
)

// desks signs both village doctors in, for the length of use.
func (t *tale) desks(ctx context.Context, use func(a, b *outsider.Browser) error) error {
	var desks []*outsider.Browser
	for i, s := range []county.Station{t.a, t.b} {
		desk, err := outsider.NewBrowser(string(s.Desk))
		if err != nil {
			return err
		}
		defer desk.Close()
		if err := t.county.SignIn(ctx, desk, s.Desk, fmt.Sprint("doctor", i+1)); err != nil {
			return err
		}
		desks = append(desks, desk)
	}
	return use(desks[0], desks[1])
}

func (t *tale) visitorChart() string { return "/identity/person/" + t.people[visitorCard.Number] }

func (t *tale) registerVisitor(ctx context.Context, desk *outsider.Browser, phone, address string) error {
	values := map[string]string{"name": visitorCard.Name, "number": visitorCard.Number, "phone": phone, "address": address}
	p, err := desk.Press(ctx, "/identity/register", "/do/identity.register", values)
	if err != nil {
		return err
	}
	t.people[visitorCard.Number] = strings.TrimPrefix(p.URL.Path, "/identity/person/")
	for _, purpose := range []string{"basic", "health"} {
		if _, err := desk.Press(ctx, t.visitorChart()+"/consent/"+purpose, "/do/identity.consent", nil); err != nil {
			return err
		}
	}
	return nil
}

// visitOffline needs A's uplink cut, so that A cannot know her.
func visitOffline(ctx context.Context, t *tale) (string, error) {
	return "she is treated at once", t.desks(ctx, func(a, b *outsider.Browser) error {
		if err := t.registerVisitor(ctx, b, visitorPhone, visitorOldAddress); err != nil {
			return err
		}
		if err := (Stage{t}).AtB().t.caughtUp(ctx); err != nil {
			return err
		}
		if err := t.registerVisitor(ctx, a, visitorHostPhone, visitorAddress); err != nil {
			return err
		}
		_, err := a.Press(ctx, "/record/new/"+t.people[visitorCard.Number], "/do/record.write", map[string]string{
			"complaint": "腹泻", "illness": "一天", "allergies": "无", "findings": "腹软", "diagnosis": visitorDiagnosis, "plan": "补液",
		})
		return err
	})
}

func visitorAtHome(ctx context.Context, t *tale) (string, error) {
	err := t.desks(ctx, func(a, b *outsider.Browser) error {
		// Only the home station is offered the review.
		if _, err := b.AwaitText(ctx, t.visitorChart(), visitorDiagnosis, "外站提交了不同的资料"); err != nil {
			return err
		}
		_, err := a.AwaitText(ctx, t.visitorChart(), "这是外站居民")
		return err
	})
	if err != nil {
		return "", err
	}
	return "the number that A entered gets no code", t.visitorSignsIn(ctx)
}

// visitorSignsIn asks for a code with the other number first, so that a message to it would be sent before hers.
func (t *tale) visitorSignsIn(ctx context.Context) error {
	var b *outsider.Browser
	var p *outsider.Page
	for _, number := range []string{visitorHostPhone, visitorPhone} {
		var err error
		if b, err = outsider.NewBrowser(string(t.phoneSite())); err != nil {
			return err
		}
		defer b.Close()
		if p, err = b.Open(ctx, "/identity/signin"); err != nil {
			return err
		}
		if p, err = submitFirst(ctx, b, p, map[string]string{"phone": number}); err != nil {
			return err
		}
	}
	var code string
	err := outsider.Until(ctx, func() (err error) {
		code, err = t.county.SignInCode(visitorPhone)
		return err
	})
	if err != nil {
		return err
	}
	if _, err := t.county.SignInCode(visitorHostPhone); err == nil {
		return errors.New("a sign-in code went to the number that the other station entered")
	}
	proof := lastFour(visitorCard.Number)
	if _, err := submitFirst(ctx, b, p, map[string]string{"secret": code, "proof": proof}); err != nil {
		return err
	}
	_, err = b.AwaitText(ctx, "/identity/me", lastFour(visitorPhone))
	return err
}

// phoneSite is on the node whose portal is in use, since the story kills one.
func (t *tale) phoneSite() county.Address {
	for _, n := range t.county.Plan.Nodes {
		if n.Portal == t.portal {
			return n.Phone
		}
	}
	return ""
}

func submitFirst(ctx context.Context, b *outsider.Browser, p *outsider.Page, values map[string]string) (*outsider.Page, error) {
	if len(p.Forms) == 0 {
		return nil, fmt.Errorf("no form: %s", p.Short())
	}
	return b.Send(ctx, p.Forms[0], values)
}

func lastFour(number string) string { return number[len(number)-4:] }

func (t *tale) sendVisitorsCalcium(ctx context.Context) error {
	about, now := *t, democlock.Now()
	about.cards = []county.Card{villager: visitorCard}
	return about.sendResult(ctx, now, orderSegment("LAB-V", "CA^血钙", now), "OBX|1|NM|CA^钙||3.9|mmol/l|2.1~2.6|HH|||F")
}

func visitorReviewed(ctx context.Context, t *tale) (string, error) {
	if err := t.sendVisitorsCalcium(ctx); err != nil {
		return "", err
	}
	return "both doctors can open the result", t.desks(ctx, func(a, b *outsider.Browser) error {
		for _, desk := range []*outsider.Browser{a, b} {
			if err := opensCriticalResult(ctx, desk); err != nil {
				return err
			}
		}
		if err := acceptLastDetail(ctx, b); err != nil {
			return err
		}
		return t.visitorIs(ctx, b, visitorPhone, visitorAddress)
	})
}

func opensCriticalResult(ctx context.Context, desk *outsider.Browser) error {
	p, err := desk.AwaitText(ctx, "/", "危急值")
	if err != nil {
		return err
	}
	link, err := p.Link("/report/staff/")
	if err != nil {
		return err
	}
	_, err = desk.AwaitText(ctx, link.Href, "3.9")
	return err
}

// acceptLastDetail accepts the address, which the review lists after the number.
func acceptLastDetail(ctx context.Context, b *outsider.Browser) error {
	p, err := b.AwaitText(ctx, "/identity/changes", visitorCard.Name)
	if err != nil {
		return err
	}
	link, err := p.Link("/identity/change/")
	if err != nil {
		return err
	}
	if p, err = b.AwaitText(ctx, link.Href, visitorHostPhone, visitorAddress); err != nil {
		return err
	}
	form, err := p.Form("/do/identity.review-change")
	if err != nil {
		return err
	}
	values := map[string]string{}
	for _, field := range form.Fields {
		if field.Name == "shown" {
			values["accept"] = field.Value
		}
	}
	_, err = b.Press(ctx, link.Href, "/do/identity.review-change", values)
	return err
}

// visitorIs waits until a desk's correction form holds a number and an address.
func (t *tale) visitorIs(ctx context.Context, desk *outsider.Browser, phone, address string) error {
	_, err := desk.Await(ctx, t.visitorChart()+"/edit", func(p *outsider.Page) error {
		form, err := p.Form("/do/identity.edit")
		if err != nil {
			return err
		}
		if form.Get("phone") != phone || form.Get("address") != address {
			return fmt.Errorf("her number is %q and her address %q", form.Get("phone"), form.Get("address"))
		}
		return nil
	})
	return err
}
