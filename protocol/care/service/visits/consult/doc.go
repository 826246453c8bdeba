// Package consult is online consultation. Every type of case follows one path: request, pay, queue, accept, converse,
// conclude. A caseType supplies what differs.
//
// Any site opens a Case, and from then on only the county changes it. Stations append Entries and may write a Stop,
// so a conversation continues offline and never conflicts. See docs/reference/consultation.md.
package consult
