package episode

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/seal"
)

// Who uses a page: the villager on a channel, or any member of staff by login.
const (
	kiosk         = "kiosk"
	phone         = "phone"
	television    = "tv"
	internist     = "county1"
	cardiologist  = "county2"
	villageDoctor = "doctor1"
)

// browser is somebody's, signed in.
func (e *episode) browser(ctx context.Context, who string) (*outsider.Browser, error) {
	switch who {
	case kiosk:
		return e.Kiosk(ctx)
	case phone:
		return e.phone(ctx)
	case television:
		return e.television()
	}
	return e.staff(ctx, who)
}

// staff signs a member of staff in at their desk, or at the first node's portal.
func (e *episode) staff(ctx context.Context, login string) (*outsider.Browser, error) {
	if b := e.browsers[login]; b != nil {
		return b, nil
	}
	b, err := e.county.OpenStaff(ctx, login)
	if err != nil {
		return nil, err
	}
	e.browsers[login] = b
	return b, nil
}

// television has no sign-in.
func (e *episode) television() (*outsider.Browser, error) {
	if e.browsers[television] == nil {
		b, err := outsider.NewBrowser(string(e.county.Plan.Nodes[0].TV))
		if err != nil {
			return nil, err
		}
		e.browsers[television] = b
	}
	return e.browsers[television], nil
}

// phone signs the villager in with the code that the SMS simulator delivers.
func (e *episode) phone(ctx context.Context) (*outsider.Browser, error) {
	if b := e.browsers[phone]; b != nil {
		return b, nil
	}
	b, err := outsider.NewBrowserBy(string(e.county.Plan.Nodes[0].Phone), newPacedTransport())
	if err != nil {
		return nil, err
	}
	e.browsers[phone] = b
	p, err := b.AwaitText(ctx, "/identity/signin")
	if err == nil {
		p, err = b.Submit(ctx, p.Forms[0], fields{"phone": e.PhoneNumber()})
	}
	if err := accepted(p, err); err != nil {
		return nil, err
	}
	var code string
	err = outsider.Until(ctx, func() (err error) {
		code, err = e.county.SignInCode(e.PhoneNumber())
		return err
	})
	if err != nil {
		return nil, err
	}
	number := e.Card().Number
	return b, accepted(b.Submit(ctx, p.Forms[0], fields{"secret": code, "proof": number[len(number)-4:]}))
}

// presence gives the fields of the real-name check for an action, as the browser's script derives them from a PIN.
func (e *episode) presence(ctx context.Context, login, action string) (_ fields, err error) {
	if e.pins[login] == nil {
		if e.pins[login], err = seal.NewPrivateKey(rand.Reader); err != nil {
			return nil, err
		}
		public := hex.EncodeToString(e.pins[login].Public().Marshal())
		if err := e.do(ctx, login, "/identity/computer", "identity.bind-computer", fields{"public": public}); err != nil {
			return nil, err
		}
	}
	at := strconv.FormatInt(time.Now().UnixMilli(), 10)
	statement := strings.Join([]string{"xiangyi/here/1", e.county.Plan.Account(login).Staff, action, at}, "\n")
	signature, err := e.pins[login].SignSame([]byte(statement))
	return fields{"again.at": at, "again.sign": hex.EncodeToString(signature)}, err
}

// accept has a doctor accept a case once it is in their queue.
func (e *episode) accept(ctx context.Context, login, id string) error {
	b, err := e.staff(ctx, login)
	if err == nil {
		_, err = b.Await(ctx, "/consult/workbench", func(p *outsider.Page) error {
			_, err := p.Link(casePath(id))
			return err
		})
	}
	if err != nil {
		return err
	}
	if e.signers[login] {
		return e.acceptByCertificate(ctx, b, login, id)
	}
	proof, err := e.presence(ctx, login, "consult.accept")
	if err != nil {
		return err
	}
	return e.do(ctx, login, casePath(id), "consult.accept", proof)
}

func (e *episode) acceptByCertificate(ctx context.Context, b *outsider.Browser, login, id string) error {
	p, err := b.Open(ctx, casePath(id))
	if err != nil {
		return err
	}
	for _, f := range p.Forms {
		if !slices.ContainsFunc(f.Fields, func(x outsider.Field) bool { return x.Name == "again.password" }) {
			continue
		}
		if accepted(b.Submit(ctx, f, fields{"again.password": "wrong-2026"})) == nil {
			return errors.New("a wrong signing password accepted the case")
		}
		return accepted(b.Submit(ctx, f, fields{"again.password": e.signingPassword(login)}))
	}
	return errors.New("the case cannot be accepted by certificate")
}

// sign puts somebody's electronic signature to a record.
func (e *episode) sign(ctx context.Context, login, kind, id string) error {
	if err := e.certify(ctx, login); err != nil {
		return err
	}
	return e.do(ctx, login, "/signature/of/"+kind+"/"+id, "signature.sign", fields{"password.text": e.signingPassword(login)})
}

func (e *episode) signingPassword(login string) string {
	return e.county.Plan.Account(login).Password + "-Sign"
}

// certify gets somebody a certificate, once. A village doctor needs the uplink for it.
func (e *episode) certify(ctx context.Context, login string) error {
	if e.signers[login] {
		return nil
	}
	e.signers[login] = true
	secret := fields{"secret.text": e.signingPassword(login), "secret.again": e.signingPassword(login)}
	if err := e.do(ctx, login, "/signature/mine", "signature.ask", secret); err != nil {
		return err
	}
	_, key, err := e.form(ctx, login, "/signature/mine", "signature.end")
	if err == nil {
		err = e.do(ctx, "security", "/signature/key/"+key.Get("id"), "signature.approve", nil)
	}
	if err != nil {
		return err
	}
	return e.sees(ctx, login, "/signature/mine", "您可以签名")
}
