package kiosk_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

// sends posts a form as the screen's browser does.
func (v *village) sends(path string, form url.Values) *httptest.ResponseRecorder {
	v.Helper()
	r := httptest.NewRequest(http.MethodPost, path, strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	w := httptest.NewRecorder()
	v.kiosk.ServeHTTP(w, r)
	synctest.Wait()
	return w
}

// countySends is the county's word that it sends messages, as it arrives with the line.
func (v *village) countySends() {
	v.Helper()
	order := protocol.Order{Actor: care.Machine("county"), Action: "identity.offer", Purpose: care.ForOperations}
	_, err := v.db.Do(context.Background(), order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, identity.OfferKind, protocol.Draft{Ref: protocol.Ref{Kind: identity.KindOffer, ID: "county"}, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &identity.Offer{SMS: true, At: tx.Now()})
		return err
	})
	if err != nil {
		v.Fatal(err)
	}
}

var sixDigits = regexp.MustCompile(`验证码 ([0-9]{6})`)

// message is the code in the only message that waits for the county.
func (v *village) message(person ...care.ID) (code string) {
	v.Helper()
	err := v.db.View(context.Background(), func(r protocol.Reader) error {
		for _, p := range person {
			all, err := caretest.Collect[care.Notice](r, care.NoticesByPerson.For(p))
			if err != nil {
				return err
			}
			for _, n := range all {
				text, err := n.Value.SMSText(r)
				if err != nil {
					return err
				}
				code = sixDigits.FindStringSubmatch(text)[1]
			}
		}
		return nil
	})
	if err != nil || code == "" {
		v.Fatalf("no message: %v", err)
	}
	return code
}

func TestACodeComesOnlyWhileThereIsALine(t *testing.T) {
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.ThemeNamed("xiangyi")}, []screen.Metric{{WidthPx: 1080, WidthMM: 398}})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		up := false
		v := openVillage(t, look)
		defer v.db.Close()
		v.line = func() bool { return up }
		defer v.serve()()
		v.countySends()
		gran, uncle := v.resident("王样例", "990101195003071028"), v.resident("李样本", "990101196211201012")
		for _, p := range []care.ID{gran, uncle} {
			v.act(protocol.Actor{ID: "vd01", Role: care.Doctor, Assurance: 2}, "identity.contact", identity.Contact{Person: p, Phone: "19900001234", Keep: true})
		}
		time.Sleep(time.Minute)

		phone := url.Values{"phone": {"19900001234"}, "back": {"/report"}}
		wish := url.Values{"back": {"/report"}}
		for _, w := range []*httptest.ResponseRecorder{v.sends(identity.CodePath, wish), v.sends(identity.CodePath, phone)} {
			if page := w.Body.String(); w.Code != http.StatusConflict || !strings.Contains(page, "现在没有线路") || !strings.Contains(page, `href="/identity/signin"`) {
				t.Errorf("without a line: %d %s", w.Code, page)
			}
		}
		up = true
		if to := v.sends(identity.CodePath, wish).Header().Get("Location"); to != "/identity/signin/sms?back=%2Freport" {
			t.Errorf("with a line it leads to %q", to)
		}
		if to := v.sends(identity.CodePath, phone).Header().Get("Location"); to != "/identity/signin/code?back=%2Freport" {
			t.Errorf("the number leads to %q", to)
		}
		code := v.message(gran, uncle)
		wrong := v.sends(identity.EnterPath, url.Values{identity.CodeField: {"12345"}, "_from": {"/identity/signin/code"}})
		if page := wrong.Body.String(); !strings.Contains(page, "验证码不对") || strings.Contains(page, `value="12345"`) {
			t.Errorf("a wrong code: %d %s", wrong.Code, page)
		}
		which := v.sends(identity.EnterPath, url.Values{identity.CodeField: {code}, "back": {"/report"}}).Body.String()
		if !strings.Contains(which, "王**") && !strings.Contains(which, "王*例") || strings.Contains(which, "王样例") || !strings.Contains(which, "1962") {
			t.Errorf("a family is asked: %s", which)
		}
		in := v.sends(identity.EnterPath, url.Values{identity.CodeField: {code}, "person": {string(uncle)}, "back": {"/report"}})
		if to := in.Header().Get("Location"); in.Code != http.StatusSeeOther || !strings.HasPrefix(to, "/identity/consent") || len(in.Result().Cookies()) == 0 {
			t.Errorf("the uncle is led to %q: %d", to, in.Code)
		}
	})
}
