package care

import (
	"cmp"

	"xiangyi/protocol"
)

// StaffLabel is a staff member's name for display. It falls back to the ID if the record cannot be read here.
func StaffLabel(r protocol.Reader, id ID) string {
	if !id.Valid() {
		return string(id)
	}
	s, _ := ReadOrNone(r, StaffKind, id)
	if s.Name == "" && (id == "setup" || id == "setup-review") {
		return "系统初始化"
	}
	return cmp.Or(s.Name, string(id))
}

// SiteLabel is a site's name for display, with the same fallback.
func SiteLabel(r protocol.Reader, site protocol.Site) string {
	switch site {
	case "":
		return ""
	case protocol.County:
		return "县中心"
	}
	name, _ := PlaceName(r, site)
	return cmp.Or(name, string(site))
}

// TerminalLabel is a kiosk's or desk's name for display, with the same fallback.
func TerminalLabel(r protocol.Reader, id ID) string {
	if id == "" {
		return ""
	}
	t, _ := ReadOrNone(r, TerminalKind, id)
	return cmp.Or(t.Name, string(id))
}

// Display is the line's value with a name in place of an ID. A signed record holds IDs, and Signing.Lines has no
// reader to resolve them, so the label says what an ID refers to.
func (n Line) Display(r protocol.Reader) string {
	switch n.Label {
	case "医生", "陪同的儿科医生", "药师", "见证人", "处理人", "经手人":
		return StaffLabel(r, ID(n.Value))
	case "站点":
		return SiteLabel(r, protocol.Site(n.Value))
	case "终端":
		return TerminalLabel(r, ID(n.Value))
	}
	return n.Value
}

// Abridge cuts free text to the length of a chart line.
func Abridge(text string) string {
	const maxRunes = 60
	if runes := []rune(text); len(runes) > maxRunes {
		return string(runes[:maxRunes]) + "…"
	}
	return text
}

// Sentence is a Chinese text that the screen translates, with the values of its verbs.
type Sentence struct {
	Words string
	Args  []any
}
