package bulkimport

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/table"
)

// ListPage is the lists that the looker may bring.
type ListPage struct{ Tiles screen.Tiles }

var bringers = []care.Role{care.Operator, care.Doctor, care.Pharmacist}

func listView() care.View {
	return care.Show(care.View{Name: "roll.list", Roles: bringers, Purpose: care.ForOperations}, func(l *care.Look, _ struct{}) (ListPage, error) {
		page := ListPage{screen.Tiles{Label: "批量导入"}}
		for _, t := range Tables {
			if t.Role == l.Actor.Role {
				page.Tiles.Items = append(page.Tiles.Items, screen.Tile{Label: t.Title, Icon: "clipboard-list", Href: "/roll/" + t.Name})
			}
		}
		for _, other := range [][2]string{{"工作人员名册", "/roll/staff"}, {"卫生站常用收费项目", FeesPath}} {
			if l.Site() == protocol.County && l.Actor.Role == care.Operator {
				page.Tiles.Items = append(page.Tiles.Items, screen.Tile{Label: other[0], Icon: "clipboard-list", Href: other[1]})
			}
		}
		if l.MayOpen(importsPath) {
			page.Tiles.Items = append(page.Tiles.Items, screen.Tile{Label: "居民导入记录", Icon: "clipboard-list", Href: importsPath})
		}
		return page, nil
	})
}

// OnePage says what a list looks like, and takes one.
type OnePage struct {
	Name        string
	Columns     screen.Table
	Title, Note string

	Large   bool          // the file may be a whole county's
	Village *screen.Field // for a file of residents that does not name it
}

// PageTitle names the table.
func (p OnePage) PageTitle() string { return p.Title }

type named struct {
	Table string `json:"table"`
}

func one() care.View {
	return care.Show(care.View{Name: "roll.one", Roles: bringers, Purpose: care.ForOperations}, func(l *care.Look, in named) (OnePage, error) {
		t, err := Named(in.Table, l.Actor.Role)
		if err != nil {
			return OnePage{}, err
		}
		page := OnePage{Name: t.Name, Title: t.Title, Note: t.Note, Large: t.TakesCounty(l.Site() == protocol.County)}
		page.Columns = screen.Table{Caption: "表头格式", Columns: []screen.Column{{Label: "列名"}, {Label: "必填"}, {Label: "填写说明"}}}
		if t.OfResidents() {
			if page.Village, err = villageField(l); err != nil {
				return OnePage{}, err
			}
		}
		for _, c := range t.Columns {
			must := ""
			if c.Must {
				must = "必填"
			}
			page.Columns.Rows = append(page.Columns.Rows, screen.Row{Cells: []screen.Cell{{Text: c.Head}, {Text: must}, {Text: c.Note}}})
		}
		return page, nil
	})
}

// model is an empty list with its headings.
func model() care.View {
	return care.Show(care.View{Name: "roll.model", Roles: bringers, Purpose: care.ForOperations}, func(l *care.Look, in named) (care.File, error) {
		t, err := Named(in.Table, l.Actor.Role)
		if err != nil {
			return care.File{}, err
		}
		var heads []string
		for _, c := range t.Columns {
			heads = append(heads, c.Head)
		}
		data, err := table.Encode(table.Sheet{Name: t.Title, Rows: []table.Row{{Cells: heads}}})
		return care.File{Name: t.Title + ".xlsx", Type: table.Type, Data: data}, err
	})
}

// Outcome is what a rehearsal or a run of a list says.
type Outcome struct {
	Table    string
	Token    string // what to run; "" after the run
	Good     int
	Ran      bool
	Unread   []string // headings of the file that mean nothing here
	Sheet    string   // which was read, where the file has several lists
	Left     []string // the others
	Faults   []Fault
	Warnings []Fault   // what is left out of rows that are imported
	Matching *Matching // nil: no heading can be matched

	Read       []ReadRow // the first of the Good rows, as they were understood
	Unsure     []ReadRow // each is imported only if it is ticked
	Unchanged  int       // rows that the records already agree with
	Booked     []Fault   // rows that an earlier import booked
	Skipped    []int     // lines of totals, signatures and repeated headings
	Back, Next string    // the pages of the upload, and of the approval that follows

	// Of a list of residents.
	Differences                    screen.Summary // its rows by what would happen to them
	Villages                       []string       // each with its number of rows
	FaultsOmitted, WarningsOmitted int            // beyond those listed
}

// ReadRow is a row of a preview. Its Fault says what is unsure, if anything.
type ReadRow struct {
	Fault
	Reading []string
}

// Fault is a row that was refused.
type Fault struct {
	Line int
	Who  string // the first column
	Why  *protocol.Refusal
	Text string // the same in the reader's words
	Cell string // the cell at fault and its text, if one is
}

// Few are the faults that a page shows; the rest are likely the same.
func (o Outcome) Few() []Fault { return slices.Clip(o.Faults[:min(len(o.Faults), 200)]) }

// FaultCount is the number of refused rows.
func (o Outcome) FaultCount() int { return len(o.Faults) + o.FaultsOmitted }
