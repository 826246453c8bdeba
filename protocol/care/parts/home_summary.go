package parts

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// HomeSummary puts the figures on which a role decides at the top of its home page. It is shown where the role may
// open Path, and computes its figures with the code of that page.
type HomeSummary struct {
	Role  care.Role
	Title string // zh-CN
	Link  string // zh-CN, the label of Path
	Path  string
	Read  func(*care.Look) (KeyFigures, error)
}

func (HomeSummary) IsContribution() {}

// KeyFigures is the content of a HomeSummary.
type KeyFigures struct {
	Items  []KeyFigure
	Caveat string       // zh-CN; says that the figures are incomplete, and why
	Table  screen.Table // a few rows that need attention; may be empty
}

// KeyFigure is one formatted number.
type KeyFigure struct {
	Label string // zh-CN
	Value string // empty: unknown
	Unit  string // zh-CN, may be empty
	Path  string // of the page that explains it; empty: the summary's
	Alert bool   // it calls for action

	Note    string // zh-CN, may be empty; a format with one %s if NoteArg is set
	NoteArg string
}
