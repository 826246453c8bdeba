// Package menu arranges the staff menu. Services declare the entries (care.Entry), daily.go chooses each role's daily
// ones, and links.go replaces others with a link on the page where they are needed. The rest stand under 更多. The menu
// grants no access: the engine checks each view.
package menu
