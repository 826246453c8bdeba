// Package status derives the state of a visit, of its prescriptions and of their lines from plain facts, and words each
// state for staff, residents and paper. It reads no record and no clock.
//
// To add a state, add a Code and its row in words.go, and return it from the function that has the deciding fact.
package status
