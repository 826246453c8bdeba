package region

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"html"
	"strings"
)

// Message is a request as the platform understood it.
type Message struct {
	Service  string // PersonFeed, DocumentRegister...
	ID       string // of the message and its document; for a WS/T 790 feed, which has none, a digest
	Patient  string // the county's patient ID
	Type     string // of the document: C0002...
	Replaces string
	Body     []byte
	Document []byte
	Copies   int // how often it came

	key string // of what it registers
	hip bool
}

type node struct {
	XMLName   xml.Name
	Root      string  `xml:"root,attr"`
	Extension string  `xml:"extension,attr"`
	Code      string  `xml:"code,attr"`
	Value     string  `xml:"value,attr"`
	Text      string  `xml:",chardata"`
	Inner     []byte  `xml:",innerxml"`
	Children  []*node `xml:",any"`
}

// find gives the first descendant with a name or identifier root, or an empty node.
func (n *node) find(name string) *node {
	for _, c := range n.Children {
		if c.XMLName.Local == name || c.Root == name {
			return c
		}
		if found := c.find(name); found.XMLName.Local != "" {
			return found
		}
	}
	return &node{}
}

func parse(raw []byte) (m Message, err error) {
	var envelope, root, document node
	if err := xml.Unmarshal(raw, &envelope); err != nil {
		return m, err
	}
	m = Message{Body: envelope.find("Body").Inner, Service: envelope.find("action").Text, Copies: 1}
	if m.hip = m.Service != ""; m.hip {
		m.Body = []byte(envelope.find("message").Text)
	}
	if err := xml.Unmarshal(m.Body, &root); err != nil {
		return m, err
	}
	m.Service = cmp.Or(m.Service, strings.TrimSuffix(root.XMLName.Local, "Request"))
	m.ID = cmp.Or(root.find("id").Extension, root.find("ID").Extension, fmt.Sprintf("%x", sha256.Sum256(m.Body)))
	m.key = cmp.Or(root.find("subject1").find("item").Extension, root.find("identifier").find("value").Value)
	m.Patient = cmp.Or(root.find("2.16.156.10011.2.5.1.4").Extension, root.find("SourcePatientID").Text)
	if strings.HasPrefix(m.Service, "Person") {
		m.Patient = m.key
	}
	m.Document, err = base64.StdEncoding.DecodeString(cmp.Or(root.find("Content").Text, root.find("originalText").Value))
	if err == nil && len(m.Document) > 0 {
		err = xml.Unmarshal(m.Document, &document)
		m.Type, m.Replaces = document.find("code").Code, document.find("parentDocument").find("id").Extension
	}
	return m, err
}

func (m *Message) acknowledgement(to string) string {
	target := html.EscapeString(to)
	switch {
	case m.hip:
		return "<HIPMessageServerResponse><return>" + html.EscapeString(`<MCCI_IN000002UV01 xmlns="urn:hl7-org:v3">`+
			`<acknowledgement typeCode="AA"><targetMessage><id extension="`+target+`"/></targetMessage></acknowledgement>`+
			`</MCCI_IN000002UV01>`) + "</return></HIPMessageServerResponse>"
	case m.Type != "" || to != m.ID:
		return `<RegistryResponse><TargetId extension="` + target + `"/><Response status="AA"/></RegistryResponse>`
	}
	return fmt.Sprintf(`<%[1]sResponse><masterIdentifier><value value="M-%[2]s"/></masterIdentifier></%[1]sResponse>`,
		m.Service, html.EscapeString(m.key))
}
