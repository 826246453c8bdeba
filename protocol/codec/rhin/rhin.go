// Package rhin writes the registration messages of WS/T 790-2021 (区域卫生信息平台交互标准) and reads their responses.
// Messages are templates that an installation can replace, because only the data types and part 7 could be checked
// against a schema: see docs/reference/platforms.md#messages.
package rhin

import (
	"bytes"
	"cmp"
	"embed"
	"encoding/xml"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template"

	"xiangyi/protocol/codec/markup"
)

// The operations.
const (
	OrganizationFeed = "OrganizationFeed"
	PractitionerFeed = "PractitionerFeed"
	PersonFeed       = "PersonFeed"
	PersonMerge      = "PersonMerge"
	ProvideDocument  = "ProvideAndRegisterDocumentSet"
)

// Fields are the values of one message, by the names that its template uses.
type Fields map[string]string

const commonFields = "MessageID Time Sender Receiver Update ID Name "

var fieldNames = map[string]string{
	OrganizationFeed: "Address Phone Status From Until",
	PractitionerFeed: "Title Number Status From Until Organisation OrganisationName",
	PersonFeed:       "DocumentType Number Sex Birth Died Address Phone",
	PersonMerge:      "Prior",
	ProvideDocument: "Number Organisation OrganisationName Document Type Title Set Version Replaces Withdrawn " +
		"Written Visit VisitID Author AuthorID Content",
}

// Operations lists the operations.
func Operations() []string { return slices.Sorted(maps.Keys(fieldNames)) }

//go:embed templates/*.xml
var files embed.FS

// Templates writes messages.
type Templates struct{ set *template.Template }

// Load returns the built-in templates with some replaced, by operation. It tries each replacement once.
func Load(replacements map[string]string) (Templates, error) {
	t := Templates{template.Must(template.New("").Option("missingkey=error").ParseFS(files, "templates/*.xml"))}
	for operation, text := range replacements {
		if fieldNames[operation] == "" {
			return t, fmt.Errorf("template %q: want one of %v", operation, Operations())
		}
		if text = strings.TrimSpace(strings.TrimPrefix(text, "\ufeff")); text == "" {
			return t, fmt.Errorf("template %s is empty", operation)
		}
		if _, err := t.set.New(operation + ".xml").Parse(text); err != nil {
			return t, err
		}
		sample := Fields{}
		for name := range strings.FieldsSeq(commonFields + fieldNames[operation]) {
			sample[name] = "1"
		}
		if _, err := t.Write(operation, sample); err != nil {
			return t, err
		}
	}
	return t, nil
}

// Write fills a template. All values are escaped first, so that no template can forget to.
func (t Templates) Write(operation string, f Fields) ([]byte, error) {
	escaped := Fields{}
	for name := range strings.FieldsSeq(commonFields + fieldNames[operation]) {
		var b strings.Builder
		_ = xml.EscapeText(&b, []byte(f[name])) // a Builder does not fail
		escaped[name] = b.String()
	}
	var out bytes.Buffer
	if err := t.set.ExecuteTemplate(&out, operation+".xml", escaped); err != nil {
		return nil, err
	}
	if _, err := markup.ParseText(out.String()); err != nil {
		return nil, fmt.Errorf("template %s must be well-formed XML in UTF-8", operation)
	}
	return out.Bytes(), nil
}

// Response is a platform's verdict, where it is not a SOAP fault.
type Response struct {
	Accepted bool
	To       string // the message that it answers, if it says
	Master   string // the platform's identifier
	Text     string
}

// ErrNoResponse means that what came back neither accepts nor refuses.
var ErrNoResponse = errors.New("rhin: no status and no master identifier")

// ReadResponse reads a registry's status or a feed's master identifier. If success names an element, its presence
// is an acceptance too.
func ReadResponse(e *markup.Element, success string) (Response, error) {
	verdict := cmp.Or(e.Find("Response"), e.Find("RegistryResponse"))
	r := Response{
		To:     e.Find("TargetId").Attr("extension"),
		Master: cmp.Or(e.Find("masterIdentifier").At("value").Attr("value"), verdict.Attr("documentUniqueId")),
		Text:   cmp.Or(e.Find("Detail").Text(), e.Find("RegistryError").Attr("codeContext")),
	}
	status := verdict.Attr("status")
	switch status = status[strings.LastIndex(status, ":")+1:]; {
	case status == "AE", status == "Failure", status == "PartialSuccess":
	case status == "AA", status == "Success", status == "" && (r.Master != "" || e.Find(success) != nil):
		r.Accepted = true
	default:
		return Response{}, ErrNoResponse
	}
	return r, nil
}
