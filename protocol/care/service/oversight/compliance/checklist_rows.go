package compliance

import (
	_ "embed"
	"strings"
)

//go:embed rows.txt
var text string

//go:embed duties.txt
var dutyTable string

// Status is how far a row is kept.
type Status string

// The statuses. Only the first two are done.
const (
	Tested Status = "tested" // by every test that it names
	Paper  Status = "paper"  // whoever runs the system sees to it, as a paper in deploy says
	Partly Status = "part"   // what it names is there, and something else that it asks for is not
	Open   Status = "open"   // not built
)

// Row is one row of a checklist, or one rule.
type Row struct {
	ID     string // L3 is C.1, P is C.2, then C3, C4, C5; R are the rules
	Status Status
	Asks   string   // zh-CN
	Proof  []string // "folder.TestName" or "deploy/file.md#heading"
}

// Rows lists them in the order of the lists. That each is well-formed, that none
// is missing, and that every proof exists is for a test of the whole tree.
func Rows() []Row {
	var out []Row
	for _, line := range strings.Split(strings.TrimSpace(text), "\n") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		f := append(strings.Split(line, " | "), "", "", "")
		out = append(out, Row{f[0], Status(f[1]), f[2], strings.Fields(f[3])})
	}
	return out
}

// duty is what a county has to do or verify itself, beyond running the software.
type duty struct {
	words string // zh-CN
	path  string // of the portal's page for it; may be empty
}

// duties are by the ID of their Row.
func duties() map[string]duty {
	out := map[string]duty{}
	for line := range strings.SplitSeq(strings.TrimSpace(dutyTable), "\n") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		f := append(strings.Split(line, " | "), "", "")
		out[f[0]] = duty{words: f[1], path: f[2]}
	}
	return out
}
