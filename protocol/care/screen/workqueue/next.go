package workqueue

import "strings"

// NextParam in the query of a list's page makes the host redirect to List.Next. The choice is made after the form has
// been handled, so it passes over what colleagues have finished meanwhile.
const NextParam = "open-next"

// BesideParam is "true" in the input of a list's view that runs for an item's page. The view can then leave out what
// only its own page shows.
const BesideParam = "beside"

// NextPath is the address that opens the next item of the list at path, or else shows the list.
func NextPath(path string) string {
	if strings.Contains(path, "?") {
		return path + "&" + NextParam + "=1"
	}
	return path + "?" + NextParam + "=1"
}

// DonePath is NextPath for a form that finishes an item. A browser keeps the fragment through the redirect, and the
// stylesheet then shows the confirmation.
func DonePath(path string) string { return NextPath(path) + "#queue-done" }

// NextPath is NextPath of the pane's list.
func (p *Pane) NextPath() string { return NextPath(p.Path) }

// DonePath is DonePath of the pane's list.
func (p *Pane) DonePath() string { return DonePath(p.Path) }
