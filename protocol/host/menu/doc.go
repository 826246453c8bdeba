// Package menu arranges the staff menu: the few entries that a role uses daily, in working order, and all its other
// entries in groups. Services declare the entries (care.Entry), and daily.go chooses among them. The menu grants no
// access: the engine checks each view.
package menu
