package hospital

import (
	"cmp"
	"strings"

	"xiangyi/protocol/codec/hl7"
)

// group is one OBR with what belongs to it. obr is nil for results that came without one.
type group struct {
	pid, orc, obr, spm *hl7.Segment
	zds, ipc           *hl7.Segment
	studyUID           string // from an OBX
	lines              []line
	notes              []string // NTE of the order, or of its patient
	nth                int      // which OBR of the message
}

// line is one OBX with its notes.
type line struct {
	obx   *hl7.Segment
	notes []string
	nth   int
}

// groupsOf cuts a message at each PID first, so that no segment can reach another patient.
func groupsOf(m *hl7.Message) (out []*group) {
	kind, _ := m.Type()
	counts := map[string]int{}
	start := 0
	for i := 1; i <= len(m.Segments); i++ {
		if i == len(m.Segments) || m.Segments[i].Name == "PID" {
			out = append(out, ordersOf(m.Segments[start:i], kind == "OUL", counts)...)
			start = i
		}
	}
	return out
}

// ordersOf groups the segments of one patient. What precedes the first OBR belongs to it. In OUL, an ORC may follow its
// OBR and a specimen may precede its orders.
func ordersOf(segments []hl7.Segment, oul bool, counts map[string]int) []*group {
	g := &group{}
	out := []*group{g}
	var orc, spm *hl7.Segment // for the orders that follow
	for i := range segments {
		s := &segments[i]
		counts[s.Name]++
		switch s.Name {
		case "PID":
			g.pid = s
		case "ORC":
			if oul && g.obr != nil && g.orc == nil && segments[i-1].Name == "OBR" {
				g.orc = s
			} else {
				orc = s
			}
		case "SPM":
			if g.obr == nil || spm != nil {
				spm = s
			} else {
				g.spm = s
			}
		case "OBR":
			if g.obr != nil {
				g = &group{pid: g.pid}
				out = append(out, g)
			}
			g.obr, g.orc, g.spm, g.nth, orc = s, orc, spm, counts["OBR"], nil
		case "ZDS":
			g.zds = s
		case "IPC":
			g.ipc = s
		case "OBX":
			if namesStudy(s) {
				g.studyUID = cmp.Or(lines(s.Text(5)), s.At(5, 1, 2, 1))
				continue
			}
			g.lines = append(g.lines, line{obx: s, nth: counts["OBX"]})
		case "NTE":
			g.note(text(s.Field(3)))
		}
	}
	if g.pid == nil && g.obr == nil && len(g.lines) == 0 {
		return nil // the header
	}
	return out
}

// note adds a comment to what stands before it.
func (g *group) note(t string) {
	if n := len(g.lines); n > 0 {
		g.lines[n-1].notes = append(g.lines[n-1].notes, t)
		return
	}
	g.notes = append(g.notes, t)
}

// lines puts texts below each other, without the empty ones.
func lines(texts ...string) string {
	var out []string
	for _, t := range texts {
		if t = strings.TrimSpace(t); t != "" && t != hl7.Null {
			out = append(out, t)
		}
	}
	return strings.Join(out, "\n")
}

// code reads a coded field regardless of case, padding and HL7's null.
func code(s *hl7.Segment, field int) string { return strings.ToUpper(lines(s.Text(field))) }
