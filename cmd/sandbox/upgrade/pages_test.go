package upgrade

import (
	"errors"
	"path"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

type fields = map[string]string

const (
	signingPassword = "Example-Sign-1"
	tasksPath       = "/"
)

func (s *scene) signIn(at county.Address, login string) *formclient.Browser {
	s.Helper()
	b, err := formclient.NewBrowser(string(at))
	s.must(err)
	s.Cleanup(b.Close)
	s.until(func() error { return s.county.SignIn(s.ctx, b, at, login) })
	return b
}

// sees reloads a page until it says the phrases.
func (s *scene) sees(b *formclient.Browser, address string, phrases ...string) (p *formclient.Page) {
	s.Helper()
	s.until(func() (err error) {
		if p, err = b.Open(s.ctx, address); err != nil {
			return err
		}
		if err := p.OK(); err != nil {
			return err
		}
		return says(p.Text, phrases...)
	})
	return p
}

// shows checks a page once, for when the sites have converged.
func (s *scene) shows(b *formclient.Browser, address string, phrases ...string) {
	s.Helper()
	p, err := b.Open(s.ctx, address)
	s.must(err)
	if err := errors.Join(p.OK(), says(p.Text, phrases...)); err != nil {
		s.Errorf("%s: %v", address, err)
	}
}

func (s *scene) form(b *formclient.Browser, address, action string) *formclient.Form {
	s.Helper()
	f, err := s.sees(b, address).Form("/do/" + action)
	s.must(err)
	return f
}

func (s *scene) submit(b *formclient.Browser, f *formclient.Form, values fields) *formclient.Page {
	s.Helper()
	p, err := b.Submit(s.ctx, f, values)
	s.must(err)
	s.must(p.OK())
	return p
}

func (s *scene) press(b *formclient.Browser, address, action string, values fields) *formclient.Page {
	s.Helper()
	return s.submit(b, s.form(b, address, action), values)
}

// createSigningKey needs the uplink.
func (s *scene) createSigningKey(desk *formclient.Browser) {
	s.Helper()
	s.press(desk, "/signature/mine", "signature.ask", fields{"secret.text": signingPassword, "secret.again": signingPassword})
	key := s.form(desk, "/signature/mine", "signature.end").Get("id")
	s.press(s.signIn(s.county.Plan.Nodes[0].Portal, "security"), "/signature/key/"+key, "signature.approve", nil)
	s.sees(desk, "/signature/mine", "您可以签名")
}

// register gives the ID of a new patient, who has the two consents that a visit needs.
func (s *scene) register(desk *formclient.Browser, name string) string {
	s.Helper()
	f := s.form(desk, "/identity/register?visit=1", "identity.register")
	for i, x := range f.Fields {
		if x.Name == "chosen" {
			f.Fields[i].Sent = strings.HasPrefix(x.Value, "basic") || strings.HasPrefix(x.Value, "health")
		}
	}
	return path.Base(s.submit(desk, f, fields{"name": name, "sex": "1", "birth": "1958-04-12"}).URL.Path)
}

var paidInCash = []string{"缴费成功", "药费", "现金", "已收款"}

// visit is one that ended with a sale.
type visit struct{ note, sale, order, diagnosis, medicine string }

// treat writes and signs a note with one medicine, and sells that for cash before any review.
func (s *scene) treat(desk *formclient.Browser, person, diagnosis, medicine, dose string) visit {
	s.Helper()
	note := "/visit/note/" + path.Base(s.press(desk, "/visit/new/"+person, "record.write", fields{
		"complaint": diagnosis + "两天", "illness": "两天前起病，症状轻", "allergies": "无", "past": "无特殊",
		"findings": "一般情况好", "diagnosis": diagnosis, "plan": "不见好转请复诊", "rx.asked": "true",
		"rx.1.medicine": medicine, "rx.1.dose": dose, "rx.1.often": "qd", "rx.1.route": "1", "rx.1.days": "7",
	}).URL.Path)
	s.press(desk, note, "signature.sign", fields{"password.text": signingPassword})
	s.sees(desk, note, "收费发药")
	checkout, values := s.form(desk, note, "prescription.checkout"), fields{"paid": "cash"}
	if slices.ContainsFunc(checkout.Fields, func(x formclient.Field) bool { return x.Name == "verified" }) {
		values["verified"] = "已当面核实过敏史和肝肾功能"
	}
	receipt := s.submit(desk, checkout, values)
	sale, err := receipt.Link("/prescription/sale/")
	s.must(err)
	order, err := receipt.Link("/payment/order/")
	s.must(err)
	s.sees(desk, order.Href, paidInCash...)
	return visit{note: note, sale: sale.Href, order: order.Href, diagnosis: diagnosis, medicine: medicine}
}

// stopInCounty has a county doctor stop a patient's medicine.
func (s *scene) stopInCounty(portal *formclient.Browser, person, medicine, why string) {
	s.Helper()
	s.press(portal, "/privacy/tie/"+person, "privacy.tie", fields{"why": "来县医院门诊就诊"})
	f := s.form(portal, "/taking/person/"+person, "taking.stop")
	at := slices.IndexFunc(f.Fields, func(x formclient.Field) bool { return strings.HasPrefix(x.Label, medicine) })
	if at < 0 {
		s.Fatalf("the county does not list %s", medicine)
	}
	s.submit(portal, f, fields{"taking": f.Fields[at].Value, "why": why})
}
