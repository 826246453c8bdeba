package screen

import "strings"

// LiveReceipts, listed among a page's live kinds, repaints the page when the county confirms a record on it.
// A receipt is not a Change, so no real kind can stand for it.
const LiveReceipts = "receipts"

// AwaitsReceipt reports whether rendered HTML shows a record that the county has not confirmed.
func AwaitsReceipt(html string) bool {
	return strings.Contains(html, `<span class="wait">`) || strings.Contains(html, `<span data-unconfirmed>`)
}
