// Package checklist is the page on which a security officer reads what the law and the standards ask, what the software
// provides, and what the county has to do. It reads no records, so it says nothing of a county's state. rows.txt is the
// list, which a test of the whole tree holds against the tests and papers that it names.
package checklist

import (
	"embed"
	"fmt"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

//go:embed screens words
var screens embed.FS

// Service is the checklist.
func Service() care.Service {
	return care.Service{
		Name: "checklist", Title: "合规清单", Screens: screens, Views: []care.View{page()},
		Pages: []care.Page{{Path: "/checklist", Channels: "portal", View: "checklist.page", Template: "checklist/page", Title: "合规清单",
			Entry: &care.Entry{Group: care.MenuSecurity, Icon: "list-checks", Label: "合规清单", Order: 90}}},
	}
}

// Page has the rows with a duty of the county, and a page of the others.
type Page struct {
	Duties screen.Table
	Others screen.Table
}

const rowsShown = 40

type pageInput struct {
	Page int `json:"page,omitzero"`
}

// marks are never green: that would read as a verdict on the county.
var marks = map[Status]screen.Mark{
	Tested: {Kind: screen.Info, Text: "软件已提供"},
	Paper:  {Kind: screen.Warn, Text: "须由本县落实"},
	Partly: {Kind: screen.Warn, Text: "软件部分提供"},
	Open:   {Kind: screen.Bad, Text: "软件未提供"},
}

func page() care.View {
	return care.Show(care.View{
		Name: "checklist.page", Roles: care.Roles(care.Auditor, care.Security, care.Supervisor), Purpose: care.ForOperations, Place: care.InCounty,
	}, func(_ *care.Look, in pageInput) (Page, error) {
		columns := []screen.Column{{Label: "编号"}, {Label: "要求"}, {Label: "软件支持情况"}, {Label: "本县要做的事"}}
		out := Page{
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
		address := func(n int) string { return fmt.Sprintf("/checklist?page=%d", n) }
		out.Others.Rows, out.Others.Pager = screen.Window(others, rowsShown, in.Page, address)
		if in.Page > 1 {
			out.Duties.Rows = nil
		}
		return out, nil
	})
}
