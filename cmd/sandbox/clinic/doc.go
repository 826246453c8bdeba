// Package clinic plays random clinic days through the forms that the rendered pages offer, and compares the pages with
// an independent count of money, packs and doses. The count calls none of the product's balance functions.
//
// New sets a county up, Generate draws a Story, Play runs it on a copy of that county, and Shrink shortens a failure.
// docs/development/testing.md lists the invariants and the limits.
package clinic
