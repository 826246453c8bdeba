package compliance

import (
	"fmt"

	"xiangyi/protocol/care/screen"
)

// Checklist is what the law and the standards ask, what the software provides, and what the county has to do. It reads no
// records, so it says nothing of a county's state.
type Checklist struct {
	Duties screen.Table // the rows with a duty of the county
	Others screen.Table // a page of the rest
}

const rowsShown = 40

// marks are never green: that would read as a verdict on the county.
var marks = map[Status]screen.Mark{
	Tested: {Kind: screen.Info, Text: "软件已提供"},
	Paper:  {Kind: screen.Warn, Text: "须由本县落实"},
	Partly: {Kind: screen.Warn, Text: "软件部分提供"},
	Open:   {Kind: screen.Bad, Text: "软件未提供"},
}

func checklist(page int) Checklist {
	columns := []screen.Column{{Label: "编号"}, {Label: "要求"}, {Label: "软件支持情况"}, {Label: "本县要做的事"}}
	out := Checklist{
		Duties: screen.Table{Caption: "须由本县落实和核查的要求", Columns: columns},
		Others: screen.Table{Caption: "其余要求", Columns: columns[:3]},
	}
	var others []screen.Row
	duties := duties()
	for _, r := range Rows() {
		cells := []screen.Cell{{Text: r.ID}, {Text: r.Asks}, {Mark: new(marks[r.Status])}}
		if d, has := duties[r.ID]; has {
			out.Duties.Rows = append(out.Duties.Rows, screen.Row{Cells: append(cells, screen.Cell{Text: d.words, Href: d.path})})
		} else {
			others = append(others, screen.Row{Cells: cells})
		}
	}
	address := func(n int) string { return fmt.Sprintf("/compliance?page=%d#checklist", n) }
	out.Others.Rows, out.Others.Pager = screen.Window(others, rowsShown, page, address)
	if page > 1 {
		out.Duties.Rows = nil
	}
	return out
}
