package profile

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/codec/hl7"
)

// path is a position such as OBR-3, PID-3.5 or ORU:OBR-32.1.2. A component or sub of 0 means the whole.
type path struct {
	message, segment      string
	field, component, sub int
}

var pathSyntax = regexp.MustCompile(`^(?:([A-Z0-9]{3}):)?([A-Z][A-Z0-9]{2})-([1-9]\d?)(?:\.([1-9]\d?))?(?:\.([1-9]\d?))?$`)

func checkPath(key, text string) error {
	if !pathSyntax.MatchString(text) {
		return fmt.Errorf("%s: %q is not a position such as OBR-3, PID-3.5 or ORU:OBR-32.1.2", key, text)
	}
	if p := parsePath(text); p.segment == "MSH" && slices.Contains([]int{1, 2, 10}, p.field) {
		return fmt.Errorf("%s: %s cannot be mapped", key, text)
	}
	return nil
}

// parsePath reads what checkPath has accepted.
func parsePath(text string) path {
	parts := pathSyntax.FindStringSubmatch(text)
	number := func(i int) int { n, _ := strconv.Atoi(parts[i]); return n }
	return path{parts[1], parts[2], number(3), number(4), number(5)}
}

func (p path) appliesTo(m *hl7.Message) bool {
	kind, _ := m.Type()
	return p.message == "" || p.message == kind
}

func (p path) segments(m *hl7.Message) []*hl7.Segment {
	if !p.appliesTo(m) {
		return nil
	}
	return m.All(p.segment)
}

// get reads a whole field, or a part of its first repeat.
func (p path) get(s *hl7.Segment) hl7.Field {
	f := s.Field(p.field)
	switch {
	case p.component == 0:
		return f
	case p.sub == 0:
		return hl7.Field{{f.Repeat(1).Component(p.component)}}
	}
	return hl7.Text(s.At(p.field, 1, p.component, p.sub))
}

// set replaces the field instead of changing it in place, because copies of a message share their fields.
func (p path) set(s *hl7.Segment, value hl7.Field) {
	if f := s.Field(p.field); p.component > 0 {
		value = with(f, 1, p.inRepeat(f.Repeat(1), value.Repeat(1).Component(1)))
	}
	if blank(value) {
		value = nil
	}
	s.Set(p.field, value)
}

func (p path) inRepeat(r hl7.Repeat, value hl7.Component) hl7.Repeat {
	if p.sub > 0 {
		value = with(r.Component(p.component), p.sub, value.Sub(1))
	}
	return with(r, max(p.component, 1), value)
}

// with copies a slice and sets its n-th element, counted from 1.
func with[S ~[]E, E any](s S, n int, e E) S {
	out := make(S, max(len(s), n))
	copy(out, s)
	out[n-1] = e
	return out
}

func literal(text string) hl7.Field { return hl7.Parts(strings.Split(text, "^")...) }

func blank(f hl7.Field) bool {
	for _, r := range f {
		for _, text := range slices.Concat(r...) {
			if text = strings.TrimSpace(text); text != "" && text != hl7.Null {
				return false
			}
		}
	}
	return true
}

// scope places a segment: which patient or schedule entry, which order or resource group, and which observation. 0 is before the first.
type scope [3]int

// outwards lists a scope and those that contain it.
func (s scope) outwards() []scope {
	return slices.Compact([]scope{s, {s[0], s[1]}, {s[0]}, {}})
}

func scopes(m *hl7.Message) []scope {
	kind, _ := m.Type()
	out := make([]scope, len(m.Segments))
	var at scope
	opener := "" // the ORC or OBR that began this order, until the other one follows
	for i := range m.Segments {
		switch name := m.Segments[i].Name; {
		case name == "SCH", name == "PID" && m.Segments[at[0]].Name != "SCH":
			at, opener = scope{i}, ""
		case name == "OBR" && opener == "ORC", name == "ORC" && opener == "OBR" && kind == "OUL":
			opener = ""
		case name == "ORC", name == "OBR", name == "RGS":
			at, opener = scope{at[0], i}, name
		case name == "OBX":
			at[2], opener = i, ""
		}
		out[i] = at
	}
	return out
}

// related returns a lookup of the segments with a name that belong with the i-th segment: those within its scope, or
// else those heading a scope around it. It never reaches another patient, order or observation.
func related(m *hl7.Message, name string) func(i int) []*hl7.Segment {
	all := scopes(m)
	within, heading := map[scope][]*hl7.Segment{}, map[scope][]*hl7.Segment{}
	for i, at := range all {
		if s := &m.Segments[i]; s.Name == name {
			heading[at] = append(heading[at], s)
			for _, outer := range at.outwards() {
				within[outer] = append(within[outer], s)
			}
		}
	}
	return func(i int) []*hl7.Segment {
		if m.Segments[i].Name == name {
			return []*hl7.Segment{&m.Segments[i]}
		}
		found := within[all[i]]
		for _, outer := range all[i].outwards() {
			if found == nil {
				found = heading[outer]
			}
		}
		return found
	}
}
