// Package platform uploads institutions, clinicians, residents and clinical documents to a regional health information
// platform, by WS/T 790 or WS/T 846. Each platform is one connector with its own Mapping, cursor and receipts.
//
// The receipts are its only state: they decide between registration and update, and which document a correction
// replaces. A repeated request carries the same identifiers. docs/reference/platforms.md is the manual.
package platform
