package main

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"reflect"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/wechatnotice"
	"xiangyi/cloud/mobile/hostapp"
	"xiangyi/cloud/mobile/wechat"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/keystore"
)

// phoneChannel is the "phone" section of the configuration, see docs/reference/phone.md.
type phoneChannel struct {
	Listen  string           `json:"listen"`
	Address string           `json:"address"`
	TLS     boot.TLSFiles    `json:"tls"`
	Proxies callers.Machines `json:"proxies"`
	Rate    int              `json:"rate"`
	WeChat  weChatAccount    `json:"wechat"`
	Apps    []hostApp        `json:"apps"`

	Dictation dictation.Config `json:"dictation"`
}

type hostApp struct {
	Issuer  string   `json:"issuer"`
	Key     string   `json:"key" is:"file"`
	Origins []string `json:"origins"`
	Theme   string   `json:"theme"`
}

type weChatAccount struct {
	AppID  string `json:"appId"`
	Secret string `json:"secret" is:"file"`
	Open   string `json:"open"`
	API    string `json:"api"`

	Template  wechatnotice.Template  `json:"template"`
	Templates wechatnotice.Templates `json:"templates"`
}

// phone adds the phone channel to c, and to a demonstration a resident who can sign in there.
func (f *file) phone(c *cluster.Config, key *keystore.Key) (err error) {
	f.Phone.TLS.CA = cmp.Or(f.Phone.TLS.CA, f.TLS.CA)
	if c.Phone, err = f.Phone.config(key); err != nil {
		return fmt.Errorf("configuration: phone.%w", err)
	}
	if len(f.Demo) > 0 && c.Phone.Address != "" {
		c.Seed = append(c.Seed, demo.PhoneResident(f.Sites)...)
	}
	return nil
}

// config reads the files that the section names. An error starts with the key at fault.
func (p *phoneChannel) config(key *keystore.Key) (c cluster.PhoneConfig, err error) {
	if p.Listen == "" && p.Address == "" {
		return c, nil
	}
	c.Listen, c.Address, c.Proxies, c.Rate = p.Listen, strings.TrimSuffix(p.Address, "/"), p.Proxies, p.Rate
	if err := secureOrigin(c.Address); err != nil {
		return c, fmt.Errorf("address: %w", err)
	}
	if p.Rate < 0 || p.Rate > 100_000 {
		return c, errors.New("rate: want 1 to 100000 requests a second")
	}
	if p.TLS.Cert != "" {
		if c.TLS, err = p.TLS.Config(key); err != nil {
			return c, fmt.Errorf("tls: %w", err)
		}
	}
	c.Apps, c.Embeddings = hostapp.Keys{}, map[string]hostapp.Embedding{}
	for i, app := range p.Apps {
		if err := app.addTo(&c); err != nil {
			return c, fmt.Errorf("apps[%d].%w", i, err)
		}
	}
	if c.Dictation, err = dictation.New(p.Dictation); err != nil {
		return c, err
	}
	if c.Notices = p.WeChat.Template; c.Notices != (wechatnotice.Template{}) {
		if err := c.Notices.Check(); err != nil {
			return c, fmt.Errorf("wechat.template: %w", err)
		}
	}
	c.NoticeTemplates = p.WeChat.Templates
	if err := c.NoticeTemplates.Check(); err != nil {
		return c, fmt.Errorf("wechat.templates.%w", err)
	}
	c.WeChat, err = p.WeChat.client()
	return c, err
}

// addTo adds an entry's key and origins to those of its issuer, which has two entries while it rotates its key.
func (a hostApp) addTo(c *cluster.PhoneConfig) error {
	if a.Issuer == "" {
		return errors.New("issuer: missing")
	}
	text, err := os.ReadFile(a.Key)
	if err != nil {
		return fmt.Errorf("key: %w", err)
	}
	public, err := hostapp.ParseKey(text)
	if err != nil {
		return fmt.Errorf("key: %w", err)
	}
	for _, origin := range a.Origins {
		if err := secureOrigin(origin); err != nil {
			return fmt.Errorf("origins: %w", err)
		}
	}
	embedding := c.Embeddings[a.Issuer]
	embedding.Origins = append(embedding.Origins, a.Origins...)
	if a.Theme != "" {
		theme := screen.ThemeNamed(a.Theme)
		if theme.Name != a.Theme {
			return fmt.Errorf("theme: %q is not one of the shipped themes, such as %q", a.Theme, theme.Name)
		}
		embedding.Theme = &theme
	}
	c.Apps[a.Issuer], c.Embeddings[a.Issuer] = append(c.Apps[a.Issuer], public), embedding
	return nil
}

func (w weChatAccount) client() (*wechat.Client, error) {
	if reflect.ValueOf(w).IsZero() {
		return nil, nil
	}
	if w.AppID == "" {
		return nil, errors.New("wechat.appId: missing")
	}
	for name, origin := range map[string]string{"open": w.Open, "api": w.API} {
		if err := secureOrigin(origin); origin != "" && err != nil {
			return nil, fmt.Errorf("wechat.%s: %w", name, err)
		}
	}
	text, err := os.ReadFile(w.Secret)
	if err != nil { // without the path: it may be the secret itself, written in place of a file name
		return nil, fmt.Errorf("wechat.secret: want a readable file: %w", errors.Unwrap(err))
	}
	secret := strings.TrimSpace(strings.TrimPrefix(string(text), "\ufeff"))
	if secret == "" || strings.ContainsFunc(secret, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return nil, errors.New("wechat.secret: want a UTF-8 file that holds only the AppSecret")
	}
	return &wechat.Client{AppID: w.AppID, Secret: secret, Open: w.Open, API: w.API}, nil
}

// secureOrigin accepts an HTTPS origin, or plain HTTP on this machine.
func secureOrigin(origin string) error {
	u, err := url.Parse(origin)
	plain := !strings.ContainsAny(origin, "*;,'") // these have a meaning in a Content-Security-Policy
	if err == nil && plain && u.Host != "" && origin == u.Scheme+"://"+u.Host {
		local := strings.HasSuffix("."+u.Hostname(), ".localhost") || net.ParseIP(u.Hostname()).IsLoopback()
		if u.Scheme == "https" || u.Scheme == "http" && local {
			return nil
		}
	}
	return fmt.Errorf("%q is not an origin such as https://m.county.example", origin)
}
