package main

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/internal/boot"
)

func TestPhoneConfiguration(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	public, _, _ := ed25519.GenerateKey(nil)
	der, _ := x509.MarshalPKIXPublicKey(public)
	write("app.pem", "\ufeff"+string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der})))
	write("secret", "\ufeffabc\r\n")
	const address = `"address": "https://m.example/", `
	const app = address + `"apps": [{"issuer": "a", "key": "app.pem", `
	for section, fault := range map[string]string{
		app + `"origins": ["https://a.example"], "theme": "yuezhizhu"}], "wechat": {"appId": "w", "secret": "secret"}`: "",

		app + `"origins": ["https://*.example"]}]`: "apps[0].origins",
		app + `"origins": ["http://a.example"]}]`:  "apps[0].origins",
		app + `"theme": "bank"}]`:                  "apps[0].theme",

		`"listen": "127.0.0.1:0"`:                              "address",
		`"address": "http://m.example"`:                        "address",
		address + `"rate": -1`:                                 "rate",
		address + `"apps": [{"issuer": "a", "key": "secret"}]`: "apps[0].key",
		address + `"wechat": {"secret": "secret"}`:             "wechat.appId",
		address + `"wechat": {"template": {"id": "t"}}`:        "wechat.template",
		address + `"wechat": {"templates": {"report": {}}}`:    "wechat.templates.report: want an id",
		address + `"wechat": {"templates": {"news": {}}}`:      "wechat.templates.news: want one of booking, ",
		address + `"wechat": {"appId": "w"}`:                   "wechat.secret",
	} {
		var p phoneChannel
		if err := boot.Load(write("phone.json", "{"+section+"}"), &p); err != nil {
			t.Fatal(err)
		}
		c, err := p.config(nil)
		if fault != "" && (err == nil || !strings.HasPrefix(err.Error(), fault)) {
			t.Errorf("%s: got %v, want a fault in %s", section, err, fault)
		}
		if fault == "" && (err != nil || c.WeChat.Secret != "abc" || !public.Equal(c.Apps["a"][0])) {
			t.Fatalf("%s: %v", section, err)
		}
		if e := c.Embeddings["a"]; fault == "" && (e.Origins[0] != "https://a.example" || e.Theme.Name != "yuezhizhu") {
			t.Errorf("%s: got origins %v and theme %s", section, e.Origins, e.Theme.Name)
		}
	}
}
