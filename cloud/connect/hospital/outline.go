package hospital

import (
	"fmt"
	"regexp"
	"strings"
)

const maxOutline = 1500 // bytes

var (
	segmentStart = regexp.MustCompile(`^[A-Z][A-Z0-9]{2}\|`)
	fieldValue   = regexp.MustCompile(`[^^~&]+`)
	shortCode    = regexp.MustCompile(`^[A-Z0-9]{1,2}$`)
	statusFields = map[string]bool{"ORC-1": true, "ORC-5": true, "OBR-25": true, "OBX-2": true, "OBX-11": true, "TXA-17": true}
)

// outline lists the filled positions of a message for an engineer who may not see patient data. Every value but a
// short status code becomes an asterisk.
func outline(raw []byte) string {
	var out strings.Builder
	for segment := range strings.FieldsFuncSeq(string(raw), func(r rune) bool { return r == '\r' || r == '\n' }) {
		if !segmentStart.MatchString(segment) || strings.HasPrefix(segment, "MSH") {
			continue
		}
		n := 0
		for field := range strings.SplitSeq(segment[4:], "|") {
			if n++; field == "" {
				continue
			}
			position := fmt.Sprint(segment[:3], "-", n)
			if !statusFields[position] || !shortCode.MatchString(field) {
				field = fieldValue.ReplaceAllString(field[:min(len(field), maxOutline)], "*")
			}
			if fmt.Fprintf(&out, "%s=%s  ", position, field); out.Len() > maxOutline {
				return out.String()[:maxOutline] + "…"
			}
		}
		if out.Len() < maxOutline {
			out.WriteByte('\n')
		}
	}
	return out.String()
}
