package profile

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/hl7"
)

// Where the default dialect names departments and doctors.
var (
	departmentFields = []string{"AIL-3", "PRD-4", "ORC-17"}
	doctorFields     = []string{"AIP-3", "PV1-7", "TXA-9", "PRD-7", "ORC-12", "OBR-16"}
)

// Decode reads a message in the system's character set.
func (p *Profile) Decode(raw []byte) (*hl7.Message, error) {
	if p == nil || p.Charset == "" {
		return hl7.Decode(raw)
	}
	return hl7.DecodeAs(raw, charsets[p.Charset])
}

func (p *Profile) messageRule(m *hl7.Message) string {
	kind, event := m.Type()
	return cmp.Or(p.Messages[kind+"^"+event], p.Messages[kind])
}

// Ignores reports whether messages of this type are acknowledged and dropped.
func (p *Profile) Ignores(m *hl7.Message) bool { return p != nil && p.messageRule(m) == ignore }

// SetAckMode writes the system's acknowledgement mode into a header.
func (p *Profile) SetAckMode(m *hl7.Message) {
	if msh := m.First("MSH"); p != nil && p.Ack != "" && msh != nil {
		msh.Set(15, hl7.Text(ackModes[p.Ack][0]))
		msh.Set(16, hl7.Text(ackModes[p.Ack][1]))
	}
}

// Read translates a message into the default dialect. The original is not changed.
func (p *Profile) Read(original *hl7.Message) *hl7.Message {
	if p == nil {
		return original
	}
	m := clone(original)
	if to := p.messageRule(m); to != "" && to != ignore { // a message with a type has a header
		m.First("MSH").Set(9, literal(to))
	}
	source := p.apply(m)
	translate(m, p.Departments, departmentFields...)
	translate(m, p.Doctors, doctorFields...)
	for i := range m.Segments {
		switch s := &m.Segments[i]; s.Name {
		case "PID":
			p.readIdentifiers(s, 3)
		case "MRG":
			p.readIdentifiers(s, 1)
		case "OBX":
			unit := s.Field(6).Repeat(1)
			if to := cmp.Or(p.Units[unit.Text(1)+"^"+unit.Text(2)], p.Units[strings.TrimSpace(unit.Text(1))]); to != "" {
				s.Set(6, hl7.Text(to))
			}
		}
	}
	if p.Reviewed != nil {
		p.readReview(m, source)
	}
	return m
}

func (p *Profile) readIdentifiers(s *hl7.Segment, field int) {
	var out hl7.Field
	for _, id := range s.Field(field) {
		switch kind := cmp.Or(p.Identifiers[cmp.Or(id.Text(5), id.Text(4))], p.Identifiers[cmp.Or(id.Text(4), id.Text(5))]); kind {
		case "":
			out = append(out, id)
		case ignore:
		default:
			out = append(out, hl7.Parts(id.Text(1), "", "", identifierKinds[kind][0], identifierKinds[kind][1])...)
		}
	}
	s.Set(field, out)
}

// readReview fills OBR-32 if the rule holds for every segment of the order that it names, and clears it otherwise.
func (p *Profile) readReview(m, source *hl7.Message) {
	rule, at := p.Reviewed, parsePath(p.Reviewed.Field)
	if !at.appliesTo(m) {
		return
	}
	fails := func(s *hl7.Segment) bool {
		value := at.get(s)
		return blank(value) || len(rule.Values) > 0 && !slices.Contains(rule.Values, strings.TrimSpace(value.Repeat(1).Text(1)))
	}
	evidence := related(source, at.segment)
	for i := range m.Segments {
		obr := &m.Segments[i]
		if obr.Name != "OBR" {
			continue
		}
		switch found := evidence(i); {
		case len(found) == 0 || slices.ContainsFunc(found, fails):
			obr.Set(32, nil)
		case len(rule.Values) == 0: // ID and name, as components or as subcomponents
			parts := slices.Concat(at.get(found[0]).Repeat(1)...)
			obr.Set(32, hl7.Field{{slices.DeleteFunc(parts, func(text string) bool { return strings.TrimSpace(text) == "" })}})
		case blank(hl7.Text(obr.Text(32))):
			parsePath("OBR-32.1.1").set(obr, hl7.Text(cmp.Or(p.Application, p.Name)))
		}
	}
}

// Write translates a message from the default dialect. The original is not changed.
func (p *Profile) Write(original *hl7.Message) *hl7.Message {
	if p == nil {
		return original
	}
	m := clone(original)
	msh := m.First("MSH")
	msh.Set(5, hl7.Text(cmp.Or(p.Application, msh.Text(5))))
	msh.Set(6, hl7.Text(p.Facility))
	m.SetCharset(charsets[p.Charset])
	if p.Ack == "enhanced" { // the county always needs the application's answer
		p.SetAckMode(m)
	}
	translate(m, invert(p.Departments), departmentFields...)
	translate(m, invert(p.Doctors), doctorFields...)
	p.Outgoing.apply(m)
	return m
}
