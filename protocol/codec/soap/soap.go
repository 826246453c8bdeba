// Package soap writes and opens SOAP 1.1 and 1.2 envelopes.
package soap

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"fmt"
	"strings"

	"xiangyi/protocol/codec/markup"
)

// Version is "1.1" or "1.2". Empty is 1.2.
type Version string

// The versions.
const (
	V11 Version = "1.1"
	V12 Version = "1.2"
)

// ContentType is the media type of an envelope.
func (v Version) ContentType() string {
	if v == V11 {
		return "text/xml; charset=utf-8"
	}
	return "application/soap+xml; charset=utf-8"
}

// Namespace is that of the envelope.
func (v Version) Namespace() string {
	if v == V11 {
		return "http://schemas.xmlsoap.org/soap/envelope/"
	}
	return "http://www.w3.org/2003/05/soap-envelope"
}

// Wrap puts an XML document into an envelope.
func (v Version) Wrap(body []byte) []byte {
	if bytes.HasPrefix(body, []byte("<?xml")) {
		_, body, _ = bytes.Cut(body, []byte("?>"))
	}
	return fmt.Appendf(nil, `%s<soap:Envelope xmlns:soap=%q><soap:Header/><soap:Body>%s</soap:Body></soap:Envelope>`,
		xml.Header, v.Namespace(), bytes.TrimSpace(body))
}

// Fault is a SOAP fault. Its reason may hold personal data and is not part of the error text.
type Fault struct {
	Sender bool // the message is at fault, so repeating it will not help
	Reason string
}

func (*Fault) Error() string { return "SOAP fault" }

// Envelope writes the fault.
func (f *Fault) Envelope(v Version) []byte {
	code11, code12 := "soap:Server", "soap:Receiver"
	if f.Sender {
		code11, code12 = "soap:Client", "soap:Sender"
	}
	e := markup.New("soap:Fault")
	if v == V11 {
		return v.Wrap(e.Add(markup.Say("faultcode", code11), markup.Say("faultstring", f.Reason)).Document())
	}
	return v.Wrap(e.Add(markup.New("soap:Code").Add(markup.Say("soap:Value", code12)),
		markup.New("soap:Reason").Add(markup.Say("soap:Text", f.Reason).With("xml:lang", "zh-CN"))).Document())
}

// Open parses an envelope, or a bare message. XML that a parameter carries as text becomes that parameter's child.
// A fault is returned as a *Fault.
func Open(raw []byte) (*markup.Element, error) {
	root, err := markup.Parse(raw)
	if err != nil {
		return nil, err
	}
	if f := root.At("Body/Fault"); f != nil {
		code := cmp.Or(f.At("Code/Value"), f.At("faultcode")).Text()
		code, _, _ = strings.Cut(code[strings.LastIndex(code, ":")+1:], ".")
		return nil, &Fault{code == "Sender" || code == "Client", cmp.Or(f.At("Reason/Text"), f.At("faultstring")).Text()}
	}
	for _, e := range root.All("*") {
		if text := strings.TrimPrefix(e.Text(), "\ufeff"); strings.HasPrefix(text, "<") {
			if inner, err := markup.ParseText(text); err == nil {
				e.Add(inner)
			}
		}
	}
	return root, nil
}
