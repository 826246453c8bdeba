package storeddata

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care/billing"
)

// checkFacts looks for every fact on a program's pages, as the staff who need it. stage names the moment in failures.
func (f *fixture) checkFacts(stage string, p Program, facts Facts) {
	f.t.Helper()
	doctor := f.signIn(p, "doctor1")
	var failures []error
	for _, w := range facts.Warnings {
		failures = append(failures, f.checkWarning(doctor, w))
	}
	for _, n := range facts.Notes {
		failures = append(failures, f.checkText(doctor, "/record/note/"+string(n.ID), n.Says...))
	}
	for _, s := range facts.Signatures {
		failures = append(failures, f.checkSignatures(doctor, s))
	}
	for _, d := range facts.Debts {
		cashier := doctor
		if p == Node {
			cashier = f.signIn(p, "finance")
		}
		failures = append(failures, f.checkDebt(cashier, d))
	}
	for _, photo := range facts.Photos {
		failures = append(failures, f.checkPhoto(f.signIn(p, photo.Login), photo))
	}
	if err := errors.Join(failures...); err != nil {
		f.t.Errorf("%s:\n%v", stage, err)
	}
}

func (f *fixture) page(b *formclient.Browser, path string) (*formclient.Page, error) {
	p, err := b.Open(f.t.Context(), path)
	if err != nil {
		return nil, err
	}
	return p, p.OK()
}

// checkText wants each phrase on a page, or absent from it if the phrase begins with "!".
func (f *fixture) checkText(b *formclient.Browser, path string, phrases ...string) error {
	p, err := f.page(b, path)
	if err != nil {
		return err
	}
	for _, phrase := range phrases {
		if text, absent := strings.CutPrefix(phrase, "!"); p.Says(text) == absent {
			return fmt.Errorf("%s: want %q in: %s", path, phrase, p.Text)
		}
	}
	return nil
}

// alertText finds the alerts in the order form's preview, so that no label or hint passes for one.
var alertText = regexp.MustCompile(`(?s)<span class="mark long \w+">.*?<span>(.*?)</span>`)

func (f *fixture) checkWarning(b *formclient.Browser, w Warning) error {
	order := strings.Fields(w.Order)
	query := url.Values{
		"person":        {string(w.Person)},
		"rx.1.medicine": {order[0]},
		"rx.1.dose":     {order[1]},
		"rx.1.often":    {order[2]},
		"rx.1.days":     {"3"},
		"rx.1.route":    {"1"},
	}
	p, err := f.page(b, "/prescription/preview?"+query.Encode())
	if err != nil {
		return err
	}
	alerts := strings.Join(alertText.FindAllString(string(p.Body), -1), "\n")
	for _, phrase := range w.Says {
		if !strings.Contains(alerts, phrase) {
			return fmt.Errorf("%s for %s does not warn of %q: %s", w.Order, w.Person, phrase, p.Text)
		}
	}
	return nil
}

func (f *fixture) checkSignatures(b *formclient.Browser, s Signatures) error {
	p, err := f.page(b, "/signature/of/"+s.Record)
	if err != nil {
		return err
	}
	const stamped, notYetStamped = "签名有效", "已签名 县里收到后会加盖时间"
	if valid := strings.Count(p.Text, stamped) + strings.Count(p.Text, notYetStamped); valid != s.Valid {
		return fmt.Errorf("%s has %d valid signatures, want %d: %s", s.Record, valid, s.Valid, p.Text)
	}
	return nil
}

func (f *fixture) checkDebt(b *formclient.Browser, d Debt) error {
	debts, err := f.page(b, "/payment/debts")
	if err != nil {
		return err
	}
	if len(debts.LinksTo(billing.OrderPath(d.Order))) == 0 {
		return fmt.Errorf("%s is not among the debts: %s", d.Order, debts.Text)
	}
	return f.checkText(b, billing.OrderPath(d.Order), "应收 "+d.Fen.Yuan()+" 元")
}

func (f *fixture) checkPhoto(b *formclient.Browser, photo Photo) error {
	status, _, data, err := b.Bytes(f.t.Context(), "/media/picture/"+string(photo.ID))
	if err != nil {
		return err
	}
	if fmt.Sprintf("%x", sha256.Sum256(data)) != photo.SHA256 {
		return fmt.Errorf("photo %s differs: status %d, %d bytes", photo.ID, status, len(data))
	}
	return nil
}
