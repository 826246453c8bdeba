package mobile_test

import (
	"archive/zip"
	"crypto/rand"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func (c *county) phoneOf(r resident) (number string) {
	c.County().Look(func(rd protocol.Reader) error {
		p, _, err := care.Read(rd, care.ResidentKind, r.ID)
		number = p.Phone
		return err
	})
	return number
}

func TestCodeIsStoredOnlyInItsOwnRecord(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	own := c.phone().signIn(c.son)
	code := c.phone().askCode(c.son.phone)
	c.Settle()
	if strings.Contains(own.get("/privacy/file/"+string(c.son.ID)).says(c.son.name).html, "验证码 "+code) {
		t.Error("the copy holds the code")
	}
	items, err := c.County().Model.Next(t.Context(), 0, 1<<20, protocol.AllValues)
	if err != nil {
		t.Fatal(err)
	}
	for _, item := range items {
		for _, w := range item.Change.Writes {
			text := string(w.Value)
			holds := strings.Contains(text, `"`+code+`"`) || strings.Contains(text, " "+code)
			if holds && (w.Ref.Kind != care.KindPhoneCode || len(w.AllScopes()) > 0) {
				t.Errorf("the code is in a %s with scopes %v", w.Ref.Kind, w.AllScopes())
			}
		}
	}
}

func TestPhoneSessionsEndWithTheirCredential(t *testing.T) {
	type fields = map[string]any
	for action, in := range map[protocol.ActionName]fields{
		"identity.contact":       {"phone": "13800000009"},
		"identity.death":         {"date": "2020-01-01"},
		"identity.revoke-phones": {},
		"privacy.leave":          {"sure": true},
	} {
		t.Run(string(action), func(t *testing.T) {
			c := newCounty(t, mobile.Options{})
			p, other := c.phone().signIn(c.son), c.phone().signIn(c.mother)
			in["person"] = c.son.ID
			c.station.Do(villageDoctor, action, in)
			c.Settle()
			p.get("/privacy/file/" + string(c.son.ID)).says("signed-out")
			other.get("/report").at("/report")
		})
	}
}

func TestWeakSessionsChangeNoCredential(t *testing.T) {
	for name, signIn := range map[string]func(*county) *phone{
		"shared number": func(c *county) *phone {
			c.setPhone(&c.mother, c.son.phone)
			return c.phone().signIn(c.mother)
		},
		"kiosk QR code": func(c *county) *phone {
			p := c.phone()
			p.post(c.scan(c.mother.Actor, "/report", false), "proof", c.mother.proof()).at("/report")
			return p
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCounty(t, mobile.Options{})
			p := signIn(c)
			for action, fields := range map[string][]string{
				"identity.contact":       {"phone", "13900000009"},
				"identity.confirm-phone": {"code", "123456"},
				"identity.set-pin":       {"secret.text", "739251", "secret.again", "739251"},
				"identity.drop-pin":      nil,
				"identity.revoke-phones": nil,
				"privacy.leave":          {"sure", "true"},
			} {
				p.post("/do/"+action, append(fields, "person", string(c.mother.ID))...).says("请带身份证")
			}
		})
	}
}

func TestNewNumberIsConfirmedByCode(t *testing.T) {
	const form, number = "/identity/me/phone", "13800000009"
	c := newCounty(t, mobile.Options{})
	p, other := c.phone().signIn(c.son), c.phone().signIn(c.son)
	ask := func(number string) string {
		c.Advance(time.Minute)
		p.post("/do/identity.contact", "person", string(c.son.ID), "phone", number, "keep", "true", "next", form).says("6 位验证码")
		_, code := c.codes()
		return code
	}
	confirm := func(code string) page {
		return p.post("/do/identity.confirm-phone", "person", string(c.son.ID), "code", code, "next", form)
	}

	code := ask(c.mother.phone)
	wrong := string('0'+(code[0]-'0'+1)%10) + code[1:]
	for range 4 {
		confirm(wrong).says("验证码不对")
	}
	confirm(wrong).says("还没有改")
	confirm(code).says("已经失效")
	if got := c.phoneOf(c.son); got != c.son.phone {
		t.Fatalf("the number became %s without its code", got)
	}

	confirm(ask(number)).at(form).says("已经改好")
	if got := c.phoneOf(c.son); got != number {
		t.Errorf("the number is %s", got)
	}
	other.get("/report").says("signed-out")
	for range 4 {
		ask(c.mother.phone)
	}
	c.Advance(time.Minute)
	p.post("/do/identity.contact", "person", string(c.son.ID), "phone", c.mother.phone).says("次数太多")
}

func TestSignOutCountsOnEveryNode(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	p, staying := c.phone().signIn(c.son), c.phone().signIn(c.son)
	second := *c
	second.serve(mobile.Options{})
	site, _ := url.Parse(origin)
	copyTo := func(from *phone) *phone {
		copied := second.phone()
		copied.client.Jar.SetCookies(site, from.client.Jar.Cookies(site))
		copied.get("/report").at("/report")
		return copied
	}
	stolen, moved := copyTo(p), copyTo(staying)
	p.post("/leave")
	stolen.isSignedOut()
	moved.get("/report").at("/report")
}

// memoryBlobs holds files by their refs.
type memoryBlobs map[string]string

func (m memoryBlobs) Put(string, []byte) (string, error) { return "", protocol.ErrSpace }

func (m memoryBlobs) Read(ref string) (string, []byte, error) {
	if m[ref] == "" {
		return "", nil, protocol.ErrNotFound
	}
	return "", []byte(m[ref]), nil
}

func TestArchiveHoldsPhotosAndVoice(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	for _, m := range []struct {
		mediaType, content string
		void               bool
	}{{"image/jpeg", "wound", false}, {"audio/webm", "voice", false}, {"image/jpeg", "", false}, {"image/jpeg", "wrong patient", true}} {
		ref := strings.ToLower(rand.Text())
		c.blobs[ref] = m.content
		record := map[string]any{"person": c.son.ID, "blob": care.Blob{Ref: ref, Type: m.mediaType, Size: 1}}
		if m.void {
			record["fault"] = map[string]any{"reason": "拍错了人"}
		}
		c.County().Seed(protocol.Ref{Kind: "media", ID: care.ID(ref)}, c.son.ID, &record)
	}
	address := "/privacy/file/" + string(c.son.ID) + "/zip"
	if got := c.phone().signIn(c.mother).get(address); got.StatusCode != http.StatusForbidden {
		t.Errorf("another resident gets %d", got.StatusCode)
	}
	p := c.phone().signIn(c.son)
	p.get("/privacy/copy").says(address)
	body := p.get(address).html
	archive, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, f := range archive.File {
		content, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		all.WriteString(f.Name + "=")
		if _, err := io.Copy(&all, content); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []string{".jpg=wound", ".webm=voice", "missing.txt=", c.son.name} {
		if !strings.Contains(all.String(), want) {
			t.Errorf("the archive lacks %q", want)
		}
	}
	if strings.Contains(all.String(), "wrong patient") {
		t.Error("the archive holds a photo that was entered in error")
	}
}
