package profile

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol/codec/hl7"
)

// Mapping rewrites fields, in the order of its members. Every key is the position that is written.
type Mapping struct {
	Fields   map[string]string            `json:"fields"`   // the position to copy from; "" clears
	Codes    map[string]map[string]string `json:"codes"`    // a value that is not listed stays
	Defaults map[string]string            `json:"defaults"` // for what is still empty
}

func (r *Mapping) check() (err error) {
	for _, to := range keys(r.Fields) {
		if err = errors.Join(err, checkPath("fields", to)); r.Fields[to] != "" {
			err = errors.Join(err, checkPath("fields", r.Fields[to]))
		}
	}
	for _, at := range keys(r.Codes) {
		err = errors.Join(err, checkPath("codes", at))
	}
	for _, at := range keys(r.Defaults) {
		err = errors.Join(err, checkPath("defaults", at))
	}
	return err
}

// clone copies a message down to its lists of fields.
func clone(m *hl7.Message) *hl7.Message {
	out := *m
	out.Segments = slices.Clone(m.Segments)
	for i := range out.Segments {
		out.Segments[i].Fields = slices.Clone(out.Segments[i].Fields)
	}
	return &out
}

// apply rewrites m. It returns the message from which fields were copied, whose segments match m's by index.
func (r *Mapping) apply(m *hl7.Message) (source *hl7.Message) {
	for _, to := range keys(r.Fields) {
		if from := r.Fields[to]; from != "" {
			addSegment(m, parsePath(to), parsePath(from))
		}
	}
	source = clone(m) // so that two fields can be swapped
	for _, to := range keys(r.Fields) {
		copyField(m, source, parsePath(to), r.Fields[to])
	}
	for _, at := range keys(r.Codes) {
		translate(m, r.Codes[at], at)
	}
	for _, at := range keys(r.Defaults) {
		p := parsePath(at)
		for _, s := range p.segments(m) {
			if blank(p.get(s)) {
				p.set(s, literal(r.Defaults[at]))
			}
		}
	}
	return source
}

// addSegment creates a missing resource, EVN or Z segment after each segment that feeds it. Other segments shape a message
// and are never invented.
func addSegment(m *hl7.Message, to, from path) {
	optional := strings.HasPrefix(to.segment, "AI") || to.segment[0] == 'Z' || to.segment == "EVN"
	if !optional || !to.appliesTo(m) || !from.appliesTo(m) || m.First(to.segment) != nil {
		return
	}
	var out []hl7.Segment
	for _, s := range m.Segments {
		if out = append(out, s); s.Name == from.segment {
			out = append(out, hl7.NewSegment(to.segment))
		}
	}
	m.Segments = out
}

func copyField(m, source *hl7.Message, to path, origin string) {
	if origin == "" {
		for _, s := range to.segments(m) {
			to.set(s, nil)
		}
		return
	}
	from := parsePath(origin)
	if !to.appliesTo(m) || !from.appliesTo(m) {
		return
	}
	sources := related(source, from.segment)
	for i := range m.Segments {
		if s := &m.Segments[i]; s.Name == to.segment && len(sources(i)) > 0 {
			to.set(s, from.get(sources(i)[0]))
		}
	}
}

// translate replaces codes in every repeat. A replacement with components stands for the whole repeat.
func translate(m *hl7.Message, table map[string]string, positions ...string) {
	for _, at := range positions {
		p := parsePath(at)
		for _, s := range p.segments(m) {
			f := slices.Clone(s.Field(p.field))
			for i, r := range f {
				switch to, listed := table[strings.TrimSpace(r.Component(max(p.component, 1)).Sub(max(p.sub, 1)))]; {
				case !listed:
					continue
				case p.component == 0 && strings.Contains(to, "^"):
					f[i] = literal(to)[0]
				default:
					f[i] = p.inRepeat(r, hl7.Component{to})
				}
				s.Set(p.field, f)
			}
		}
	}
}
