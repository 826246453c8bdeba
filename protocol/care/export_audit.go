package care

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
)

// Account is what a service tells an auditor of a span of time, as rows of a spreadsheet. It names staff, machines
// and records by their numbers, and residents not at all: who needs more looks in the journal.
type Account struct {
	Name    string   // of its file, in ASCII: "roles"
	Title   string   // zh-CN
	Columns []string // zh-CN
	Keys    []string `json:"-"` // of the Columns, in a regulator's class
	Rows    [][]string
	Summed  []int `json:"-"` // the columns that add up over spans of time; the others identify a row. Unrounded
	Current bool  `json:"-"` // the rows say how things stand now, whatever the span
}

// Accounts is what a Service gives for that.
type Accounts = func(r protocol.Reader, from, to time.Time) ([]Account, error)

// AccountTime is how times stand in accounts.
func AccountTime(t time.Time) string { return screen.Stamp(t) }
