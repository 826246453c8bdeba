package mobile_test

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/cloud/mobile/hostapp"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
)

// scan starts a hand-over at the station and returns the path in its QR code.
func (c *county) scan(who care.Actor, path string, file bool) string {
	made := c.station.Do(who, identity.HandOver,
		identity.HandoverRequest{Path: path, File: file, Seed: fmt.Sprintf("%x", rand.Text())})
	shown := caretest.Show[identity.HandoverPage](c.station, who, "identity.handover", map[string]any{"handover": made.About.ID})
	c.Settle()
	return strings.TrimPrefix(shown.Code.Link, origin)
}

func TestHandoverSignsInOnce(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	link, p := c.scan(c.mother.Actor, "/report", false), c.phone()
	c.phone().get(link).says("确认是您本人")
	p.post(link, "proof", "0000").says("这 4 位不对")
	p.post(link, "proof", c.mother.proof()).at("/report").says("王*")
	c.phone().post(link, "proof", c.mother.proof()).at("/identity/signin")
	c.phone().signIn(c.son).get(link).says("not-yours")

	for _, end := range []func(){
		func() { c.Advance(5 * time.Minute) },
		func() { c.County().Do(c.mother.Actor, "identity.revoke-phones", care.AboutPerson{Person: c.mother.ID}) },
		func() {
			c.station.Do(care.Machine("kiosk"), identity.EndHandovers, identity.SignedOut{Person: c.mother.ID})
		},
		func() { c.station.Do(care.Machine("kiosk"), identity.EndHandovers, identity.SignedOut{}) },
		func() { // the sign-out crosses a wrong try
			c.station.Cut()
			c.station.Do(care.Machine("kiosk"), identity.EndHandovers, identity.SignedOut{Person: c.mother.ID})
			c.Advance(time.Second)
			c.phone().post(link, "proof", "0000").says("这 4 位不对")
			c.station.Restore()
		},
		func() {
			for range 3 {
				c.phone().post(link, "proof", "0000").says("这 4 位不对")
			}
		},
	} {
		link = c.scan(c.mother.Actor, "/report", false)
		end()
		c.Settle()
		c.phone().post(link, "proof", c.mother.proof()).at("/identity/signin")
	}
}

func TestHandoverSessionGetsNoCopyAndLastsAnHour(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	p := c.phone()
	p.post(c.scan(c.mother.Actor, "/report", false), "proof", c.mother.proof()).at("/report")
	id := string(c.mother.ID)
	for _, path := range []string{"/privacy/copy", "/privacy/file/" + id, "/privacy/pdf/" + id, "/privacy/file/" + id + "/zip"} {
		if got := p.get(path).says("要先确认是您本人"); got.StatusCode != 403 {
			t.Errorf("%s: status %d", path, got.StatusCode)
		}
	}
	for range 2 {
		c.Advance(25 * time.Minute)
		p.get("/report").at("/report")
	}
	c.Advance(11 * time.Minute)
	p.isSignedOut()
	p.signIn(c.mother).get("/privacy/file/" + id).says(c.mother.name)
}

func TestHandoverMadeOfflineOpensLater(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	c.station.Cut()
	file := "/privacy/file/" + string(c.mother.ID)
	link, p := c.scan(c.mother.Actor, file, true), c.phone()
	p.get(link).says("还没有传到县里")
	c.Advance(7 * 24 * time.Hour)
	c.station.Restore()
	c.Settle()
	p.get(link).at("/identity/signin")
	p.signIn(c.mother).get(link).says(file)
	if copied := p.get(file).says(c.mother.name); strings.Contains(copied.html, strings.TrimPrefix(link, "/h/")) {
		t.Error("the resident's copy of their data holds the token")
	}
	c.Advance(8 * 24 * time.Hour)
	p.get(link).says("handover-over")
}

func TestHandoverKeepsActingForTheWard(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	proxy := c.station.MayActFor(c.son.ID, c.mother.ID, care.ErrandResults)
	p := c.phone()
	p.post(c.scan(proxy, "/report", false), "proof", c.son.proof()).at("/report").says("替 王样例 办")
	p.get("/appointment/mine").says("not-asked")
}

// noteAccesses brings the access histories up to date.
func (c *county) noteAccesses() {
	synctest.Test(c.t, func(t *testing.T) {
		keeper := audit.Keeper{
			Engine: c.County().Engine, Store: c.County().Model, Log: slog.New(slog.DiscardHandler),
			Pause: func(context.Context, int) error { return nil },
		}
		go keeper.Run(t.Context())
		time.Sleep(5 * time.Minute)
	})
}

func TestHostAppToken(t *testing.T) {
	type claims = map[string]any
	public, key, _ := ed25519.GenerateKey(nil)
	_, otherKey, _ := ed25519.GenerateKey(nil)
	c := newCounty(t, mobile.Options{Apps: hostapp.Keys{"gov": {public}}})
	sign := func(key ed25519.PrivateKey, alg string, change claims) string {
		all := claims{"iss": "gov", "aud": origin, "jti": rand.Text(), "exp": c.Now().Unix() + 60,
			"name": c.son.name, "id_number": c.son.number, "path": "/report"}
		maps.Copy(all, change)
		body, _ := json.Marshal(all)
		b64 := base64.RawURLEncoding.EncodeToString
		text := b64([]byte(`{"alg":"`+alg+`"}`)) + "." + b64(body)
		return text + "." + b64(ed25519.Sign(key, []byte(text)))
	}
	const other = "https://app.example/样例_1"
	c.County().Do(care.Machine("county"), "identity.offer", identity.Offering{SMS: true, Phone: origin, Apps: []string{"gov", other}})
	c.County().Look(func(r protocol.Reader) error {
		partners, err := care.PartnersOf(r, serviceregistry.Services())
		if !slices.Contains(partners, care.Partner{Name: "app.gov", Title: "gov"}) {
			t.Errorf("the register offers %v", partners)
		}
		return err
	})
	unapproved := c.phone()
	unapproved.post(mobile.AppPath, "token", sign(key, "EdDSA", nil)).says("还没有开通")
	unapproved.isSignedOut()
	c.approveApp("gov")
	c.approveApp(other)

	good, p := sign(key, "EdDSA", nil), c.phone()
	p.header.Set("Sec-Fetch-Site", "cross-site")
	p.post(mobile.AppPath, "token", good).at("/report").says("李*")
	if status := p.post("/leave").StatusCode; status != 403 {
		t.Errorf("another cross-site post: status %d", status)
	}
	for name, token := range map[string]string{
		"replayed":       good,
		"other key":      sign(otherKey, "EdDSA", nil),
		"no algorithm":   sign(key, "none", nil),
		"other issuer":   sign(key, "EdDSA", claims{"iss": "bank"}),
		"other audience": sign(key, "EdDSA", claims{"aud": "https://other.example"}),
		"expired":        sign(key, "EdDSA", claims{"exp": c.Now().Unix() - 60}),
		"long-lived":     sign(key, "EdDSA", claims{"exp": c.Now().Unix() + 3600}),
		"no expiry":      sign(key, "EdDSA", claims{"exp": nil}),
		"no ID":          sign(key, "EdDSA", claims{"jti": ""}),
		"other name":     sign(key, "EdDSA", claims{"name": "黎样本"}),
		"oversized":      strings.Repeat("a", 9000),
	} {
		p := c.phone()
		if status := p.post(mobile.AppPath, "token", token).StatusCode; status/100 != 4 {
			t.Errorf("%s: status %d", name, status)
		}
		p.isSignedOut()
	}

	c.serve(mobile.Options{Apps: hostapp.Keys{"gov": {public}, other: {public}}})
	inOther := c.phone()
	inOther.post(mobile.AppPath, "token", sign(key, "EdDSA", claims{"iss": other})).at("/report")
	c.County().Do(caretest.Staff("q01", care.Supervisor), "privacy.end", map[string]any{"use": care.AppPartner(other), "words": "已删除"})
	inOther.isSignedOut()
	c.noteAccesses()
	p.get("/audit/mine").says("gov").says(other).says("从其他应用登录")

	byCode := c.phone().signIn(c.mother)
	c.serve(mobile.Options{Apps: hostapp.Keys{"gov": {public}}})
	p.get("/report").says("李*")
	c.serve(mobile.Options{Apps: hostapp.Keys{"bank": {public}}}) // the app is removed
	p.isSignedOut()
	byCode.get("/report").at("/report")
}
