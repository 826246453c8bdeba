package screen

import (
	"fmt"
	"html/template"
	"time"
)

// Table is rows under named columns. On a narrow screen each row becomes a
// card, with the column's label before each value.
type Table struct {
	Caption string // spoken, and shown
	Columns []Column
	Rows    []Row
	Empty   *Empty // shown without rows
	Pager   Pager
	Capped  bool // more records exist than the table lists, and it says so

	Controls *ListControls `json:",omitempty"` // of a declared list
}

// ListControls are a list's filters, totals, and the addresses of its export and print view.
type ListControls struct {
	Fields []Field
	Hidden []Hidden
	Totals []SummaryRow
	Total  string // the address that computes Totals, if they are missing

	Warnings      []Notice
	Export, Print string
	Printing      bool // the table has all rows, and the browser prints it
	PrintedAt     string
}

// maxQueueRows keeps one page of a queue well below the bulk access limit of 500 people.
const maxQueueRows = 200

// QueueFull reports whether a queue that is read in its order has enough for QueueHead.
func QueueFull[T any](queue []T) bool { return len(queue) > maxQueueRows }

// QueueHead cuts a sorted queue to what one page shows. The rest moves up as work is done. capped is for
// Table.Capped, or the part ui/capped.
func QueueHead[T any](queue []T) (head []T, capped bool) {
	return queue[:min(len(queue), maxQueueRows)], len(queue) > maxQueueRows
}

// Column is one column of a Table.
type Column struct {
	Label   string
	Numeric bool // set right, in even figures
	Hidden  bool // the label is only spoken: a column of buttons
}

// Row is one line of a Table.
type Row struct {
	Cells    []Cell
	Selected bool
	Finished bool // it needs nothing more, so a page may fold it away
}

// tableRow is all that a row's HTML depends on.
type tableRow struct {
	Row
	Columns []Column
}

// Cell holds what one place of a table shows: a text, a link, marks, a receipt,
// buttons, in this order.
type Cell struct {
	Text    string
	Note    string
	Href    string
	Mark    *Mark
	Receipt *Receipt
	Buttons []Button
	Key     string // shortcut of the link

	NoteIsSign bool // the Note is an alarm's sign, and is translated like one

	Recorded     bool   `json:",omitzero"`  // Text is what somebody wrote, and is not translated
	NoteRecorded bool   `json:",omitzero"`  // likewise
	More         []Cell `json:",omitempty"` // further lines, in small type
	Label        string `json:",omitempty"` // of such a line
	Fold         string `json:",omitempty"` // if set, Buttons are folded away under these words
}

// NoteAlarm is the Note as ui/alarm-sign takes it.
func (c Cell) NoteAlarm() Alarm { return Alarm{Sign: c.Note} }

// bare is a cell that holds a text alone, as most do. A wide table has thousands: drawn by templates they took twice as long.
func bare(columns []Column, i int, c Cell, say func(string) string) template.HTML {
	if c.Note != "" || c.Href != "" || c.Mark != nil || c.Receipt != nil || len(c.Buttons)+len(c.More) > 0 || c.Dated() {
		return ""
	}
	text := template.HTML(template.HTMLEscapeString(say(c.Text)))
	if c.Recorded {
		text = recorded(c.Text, say)
	}
	return "<td " + template.HTML(attributes(columns, i, say)) + ">" + text + "</td>"
}

// attributes are what a cell has of its column.
func attributes(columns []Column, i int, say func(string) string) template.HTMLAttr {
	if i >= len(columns) {
		return ""
	}
	out := ""
	if columns[i].Numeric {
		out = `class="number" `
	}
	if !columns[i].Hidden {
		out += `data-label="` + template.HTMLEscapeString(say(columns[i].Label)) + `"`
	}
	return template.HTMLAttr(out)
}

// Dated tells whether the text is a date, with or without a time: narrow columns do not break it.
func (c Cell) Dated() bool {
	_, err := time.Parse(time.DateOnly, c.Text[:min(len(c.Text), len(time.DateOnly))])
	return err == nil
}

// Pager leads to the other pages of a list.
type Pager struct {
	Page, Pages int // Page counts from 1
	Prev, Next  string
	Uncounted   bool // there may be more than Pages
}

// Needed tells whether there is anywhere to go.
func (p Pager) Needed() bool { return p.Pages > 1 }

// Pick is a list to choose from, of which a page shows as many tiles as the reader's mode holds (ui/pick).
type Pick struct {
	Label string // spoken name of the list
	Path  string
	Page  int
	All   []Tile
	None  Empty
	Facts *Summary `json:",omitempty"` // for the page's template to draw beside the list
}

// Shown is what one page holds.
func (p Pick) Shown(choices int) Tiles {
	out := Tiles{Label: p.Label}
	out.Items, out.Pager = Window(p.All, choices, p.Page, func(n int) string { return fmt.Sprintf("%s?page=%d", p.Path, n) })
	return out
}

// Window cuts a list to what one page shows. Page counts from 1 and is brought
// into range, since it comes from an address that anyone can type; href makes
// the address of a page.
func Window[T any](items []T, size, page int, href func(page int) string) ([]T, Pager) {
	size = max(size, 1)
	pages := max((len(items)+size-1)/size, 1)
	page = min(max(page, 1), pages)
	p := Pager{Page: page, Pages: pages}
	if page > 1 {
		p.Prev = href(page - 1)
	}
	if page < pages {
		p.Next = href(page + 1)
	}
	return items[(page-1)*size : min(page*size, len(items))], p
}

// maxPage bounds what a page number in an address can make a list read.
const maxPage = 3000

// ItemsThrough is how many items WindowOfPrefix needs: those up to a page's end, and one to tell whether more follow.
func ItemsThrough(size, page int) int { return min(max(page, 1), maxPage)*max(size, 1) + 1 }

// maxTiles bounds a page of WindowOfTiles, since a view does not know how many tiles the reader's panel holds.
const maxTiles = 10

// TilesThrough is how many items WindowOfTiles needs for a page, on any panel.
func TilesThrough(page int) int { return ItemsThrough(maxTiles, page) }

// WindowOfTiles is Window for a resident's history of which at most the first TilesThrough were read.
func WindowOfTiles[T any](items []T, size, page int, href func(page int) string) ([]T, Pager) {
	if whole := len(items) < TilesThrough(page); whole {
		return Window(items, min(size, maxTiles), page, href)
	}
	return WindowOfPrefix(items, min(size, maxTiles), page, href)
}

// WindowOfPrefix is Window for a history of which only the first ItemsThrough were read.
func WindowOfPrefix[T any](items []T, size, page int, href func(page int) string) ([]T, Pager) {
	shown, p := Window(items, size, min(page, maxPage), href)
	p.Uncounted = p.Next != ""
	return shown, p
}
