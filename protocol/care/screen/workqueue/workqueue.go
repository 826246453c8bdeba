// Package workqueue is the staff layout that shows a list of waiting work beside one open item.
//
// The list and the item are separate pages of a service, each with its own view, access rule and audit entry. The
// item's page names its list in a Pane, and the web host runs the list's view to fill it. The templates are "queue/…"
// in package screen.
package workqueue

import (
	"slices"
	"time"

	"xiangyi/protocol/care/screen"
)

// Page is the body of a page in this layout.
type Page interface {
	// QueuePane is nil if this viewer gets the page without a queue.
	QueuePane() *Pane
}

// Pane is the list's side of a page.
type Pane struct {
	Path    string // of the list's page, with its query
	Current string // Href of the open item; empty on the list's own page
	List    *List  // on an item's page the host sets it, and leaves it nil if the list cannot be read
}

// List is what waits, most urgent first.
type List struct {
	Label    string // zh-CN
	Groups   []Group
	Empty    screen.Empty    // shown when no item waits
	Capped   bool            // more wait than were counted
	Unlisted int             // wait behind the listed items
	Links    []screen.Button // to the rest of the list and to related pages
}

// Group is a run of items under one heading.
type Group struct {
	Label   string // zh-CN; may be empty
	Items   []Item
	History bool // needs no work: neither counted nor opened as the next item
}

// Item is one row. It is left on screen beside other patients' records, so it holds nothing that is protected.
type Item struct {
	Href   string
	Title  string   // a patient's name, or zh-CN
	Notes  []string // translated where they have a translation
	Marks  []screen.Mark
	Unread int           // messages
	Waited time.Duration // shown if At is zero
	At     time.Time
	Skip   bool // the viewer cannot finish it, or must first give a reason to open it: it never opens by itself
}

// Row is an item as a pane shows it.
type Row struct {
	Item
	Current bool
}

// Row leaves out the seconds of the wait, which are not shown, so that the row's HTML is reused.
func (p *Pane) Row(item Item) Row {
	item.Waited = item.Waited.Truncate(time.Minute)
	return Row{item, item.Href == p.Current}
}

// Waiting counts the items that need work.
func (l *List) Waiting() (n int) {
	for _, g := range l.Groups {
		if !g.History {
			n += len(g.Items)
		}
	}
	return n + l.Unlisted
}

// Next is the address of the item to work on next, or "" if there is none.
func (l *List) Next() string {
	for _, g := range l.Groups {
		at := slices.IndexFunc(g.Items, func(item Item) bool { return !item.Skip })
		if at >= 0 && !g.History {
			return g.Items[at].Href
		}
	}
	return ""
}
