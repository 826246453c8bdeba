// Package wst846 connects the county hospital by WS/T 846 instead of, or beside, MLLP. It translates between that
// standard and the default HL7 v2 dialect of package hospital, so both transports share the rules for matching
// patients, critical values, slots and receipts. docs/reference/hospital.md#wst-846 is the manual.
package wst846

import (
	"cmp"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"net/url"
	"time"

	"xiangyi/cloud/connect/internal/soapcall"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/seal"
)

// Config is hospital.wst846 in cloud.json. Either direction may be left out.
type Config struct {
	URL       string      `json:"url"`
	Listen    string      `json:"listen"`
	Sender    string      `json:"sender"`   // the county's system ID
	Receiver  string      `json:"receiver"` // the hospital's
	SOAP      hip.Binding `json:"soap"`
	Taken     string      `json:"taken"` // words of a refusal that mean "the slot is sold"
	NoLineage bool        `json:"no_lineage"`
}

// Check finds mistakes. Like Sends and Receives, it accepts nil.
func (c *Config) Check() error {
	switch {
	case c == nil:
		return nil
	case c.Sender == "" || c.Receiver == "" || c.URL == "" && c.Listen == "":
		return errors.New("needs sender, receiver, and url or listen")
	case c.URL == "":
		return c.SOAP.Check()
	}
	return cmp.Or(c.SOAP.Check(), soapcall.CheckURL(c.URL))
}

// Sends reports whether the county calls the hospital by WS/T 846.
func (c *Config) Sends() bool { return c != nil && c.URL != "" }

// Receives reports whether the hospital may call the county so.
func (c *Config) Receives() bool { return c != nil && c.Listen != "" }

// Plain lists the addresses, as host:port, at which its messages would pass in clear without hospital.tls.
func (c *Config) Plain() []string {
	if c == nil {
		return nil
	}
	if u, err := url.Parse(c.URL); err == nil && u.Scheme == "http" {
		return []string{c.Listen, net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "80"))}
	}
	return []string{c.Listen}
}

func (c *Config) envelope(id string, at time.Time) hip.Envelope {
	return hip.Envelope{
		ID: seal.Sum([]byte(id)).String()[:32], At: at, Sender: c.Sender, Receiver: c.Receiver, Namespace: c.SOAP.MessageNamespace,
	}
}

func httpTransport(t *tls.Config) http.RoundTripper {
	return &http.Transport{TLSClientConfig: t.Clone(), IdleConnTimeout: 5 * time.Second}
}
