package main

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/keystore"
)

// province is one regional platform. docs/reference/platforms.md describes the keys.
type province struct {
	Name     string `json:"name"`
	Title    string `json:"title"`
	URL      string `json:"url"`
	Sender   string `json:"sender"`
	Receiver string `json:"receiver"`
	CA       string `json:"ca" is:"file"`   // empty: the system's roots
	Cert     string `json:"cert" is:"file"` // empty: the node's own
	Key      string `json:"key" is:"file"`
	Timeout  int    `json:"timeout_s"`
	platform.Mapping
}

// platforms reads the key platforms.
func (f *file) platforms(own *tls.Config, key *keystore.Key) (out []platform.Config, err error) {
	for i, p := range f.Platforms {
		if p.Cert != "" || p.Key != "" {
			var issued *tls.Config
			if issued, err = (boot.TLSFiles{CA: f.TLS.CA, Cert: p.Cert, Key: p.Key}).Config(key); err == nil {
				out, err = p.appendTo(out, issued)
			}
		} else {
			out, err = p.appendTo(out, own)
		}
		if err != nil {
			return nil, fmt.Errorf("configuration: platforms[%d]: %w", i, err)
		}
	}
	return out, nil
}

// demoPlatforms approves the platforms of a demonstration county as recipients.
func (f *file) demoPlatforms() (out []care.Request) {
	for _, p := range f.Platforms {
		config := platform.Config{ID: p.Name}
		out = append(out, demo.Platform(config.Partner())...)
	}
	return out
}

func (p *province) appendTo(others []platform.Config, identity *tls.Config) ([]platform.Config, error) {
	if slices.ContainsFunc(others, func(c platform.Config) bool { return c.ID == p.Name }) {
		return nil, errors.New("name: each platform needs its own")
	}
	if p.Timeout < 0 || p.Timeout > 300 {
		return nil, errors.New("timeout_s: want 1 to 300")
	}
	road, err := transport(identity, p.CA)
	if err != nil {
		return nil, err
	}
	for operation, s := range p.Services {
		if s.TemplateFile == "" {
			continue
		}
		text, err := os.ReadFile(s.TemplateFile)
		if err != nil {
			return nil, fmt.Errorf("services.%s.template: %w", operation, err)
		}
		s.Template = string(text)
		p.Services[operation] = s
	}
	c := platform.Config{
		ID: p.Name, Title: p.Title, URL: p.URL, Sender: p.Sender, Receiver: p.Receiver,
		Road: road, Timeout: time.Duration(p.Timeout) * time.Second, Mapping: &p.Mapping,
	}
	return append(others, c), c.Check()
}

// transport shows a certificate, and trusts the roots in the file ca, or else the system's.
func transport(identity *tls.Config, ca string) (*http.Transport, error) {
	client := &tls.Config{MinVersion: tls.VersionTLS12, Certificates: identity.Certificates, GetClientCertificate: identity.GetClientCertificate}
	if ca != "" {
		root, err := os.ReadFile(ca)
		if err != nil {
			return nil, fmt.Errorf("ca: %w", err)
		}
		if client.RootCAs = x509.NewCertPool(); !client.RootCAs.AppendCertsFromPEM(root) {
			return nil, fmt.Errorf("ca: %s holds no certificate", ca)
		}
	}
	road := http.DefaultTransport.(*http.Transport).Clone()
	road.TLSClientConfig, road.MaxIdleConnsPerHost = client, platform.MaxParallel
	return road, nil
}
