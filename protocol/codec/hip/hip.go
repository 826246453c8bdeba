// Package hip writes the HL7 v3 messages of WS/T 846-2024 (医院信息平台交互标准), which travel in one SOAP operation,
// and reads their acknowledgements. docs/reference/platforms.md#messages lists where they differ from the public schemas.
package hip

import (
	"cmp"
	"strings"
	"time"

	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/markup"
)

const (
	v3  = "urn:hl7-org:v3"
	arc = "2.16.156.10011."
)

// Roots of identifiers.
const (
	RootIdentity     = arc + "1.3"
	RootPatient      = arc + "2.5.1.4"
	rootDocument     = arc + "1.1"
	rootStaff        = arc + "1.4"
	rootOrganisation = arc + "1.5"
	rootVisit        = arc + "1.11"
	RootRequest      = arc + "1.24"
	rootDepartment   = arc + "1.26"
	rootMessage      = arc + "2.5.1.1"
	rootSystem       = arc + "2.5.1.3"
	rootSchedule     = arc + "2.5.1.20"
)

// Envelope is the transmission wrapper of a message.
type Envelope struct {
	ID               string // 32 to 36 characters; the same for a request that is repeated
	At               time.Time
	Sender, Receiver string // as the two systems call each other
	Namespace        string // empty is urn:hl7-org:v3
	Update           bool   // the receiver has accepted a registration of this person or institution
}

// Request is one to be sent.
type Request struct {
	Action string // the service's name
	Body   []byte
}

func (e Envelope) request(action, interaction string, act *markup.Element) Request {
	root := markup.New(interaction, "ITSVersion", "XML_1.0", "xmlns", cmp.Or(e.Namespace, v3)).Add(
		instance("id", rootMessage, e.ID), when("creationTime", e.At), instance("interactionId", arc+"2.5.1.2", interaction),
		code("processingCode", "P"), el("processingModeCode"), code("acceptAckCode", "AL"),
		el("receiver:RCV/device:DEV", id(rootSystem, e.Receiver)), el("sender:SND/device:DEV", id(rootSystem, e.Sender)), act)
	return Request{action, root.Document()}
}

// el nests the elements of a path and puts the children into the innermost. A step is "name", "name:CODE" with the
// RIM code of an entity, role or participation, or "name:CLASS:MOOD" for an act.
func el(path string, children ...*markup.Element) *markup.Element {
	step, rest, nested := strings.Cut(path, "/")
	if nested {
		children = []*markup.Element{el(rest, children...)}
	}
	name, rim, _ := strings.Cut(step, ":")
	if class, mood, act := strings.Cut(rim, ":"); act {
		return markup.New(name, "classCode", class, "moodCode", mood).Add(children...)
	}
	switch rim {
	case "PSN", "ORG", "DEV", "PLC":
		return markup.New(name, "classCode", rim, "determinerCode", "INSTANCE").Add(children...)
	case "ASSIGNED", "PAT", "PROV", "AFFL", "CON", "EMP", "MBR", "PART", "BIRTHPL", "SPEC", "SDLOC", "LOCE":
		return markup.New(name, "classCode", rim).Add(children...)
	}
	return markup.New(name, "typeCode", rim).Add(children...)
}

func unknown(name string) *markup.Element { return markup.New(name, "nullFlavor", "UNK") }

func instance(name, root, extension string) *markup.Element {
	if extension == "" {
		return unknown(name)
	}
	return markup.New(name, "root", root, "extension", extension)
}

func id(root, extension string) *markup.Element { return el("id", instance("item", root, extension)) }
func value(name, v string) *markup.Element      { return markup.New(name, "value", v) }
func code(name, c string) *markup.Element       { return markup.New(name, "code", c) }
func name(text string) *markup.Element          { return el("name/item", value("part", text)) }
func address(text string) *markup.Element       { return el("addr/item", value("part", text)) }
func phone(text string) *markup.Element         { return el("telecom", value("item", text)) }

// coded writes a code with its display name. The schemas allow a table's name on some elements only.
func coded(name string, t cda.Table, c, display string) *markup.Element {
	if c == "" {
		return unknown(name)
	}
	return markup.New(name, "code", c, "codeSystem", arc+t.OID, "codeSystemName", t.Name).
		Add(value("displayName", cmp.Or(t.Display(c), display)))
}

var zone = time.FixedZone("CST", 8*3600)

func when(name string, t time.Time) *markup.Element {
	if t.IsZero() {
		return unknown(name)
	}
	return value(name, t.In(zone).Format("20060102150405"))
}

func birth(t time.Time) *markup.Element {
	if t.IsZero() {
		return unknown("birthTime")
	}
	return value("birthTime", t.Format("20060102"))
}
