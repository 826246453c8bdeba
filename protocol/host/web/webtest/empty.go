package webtest

import (
	_ "embed"
	"fmt"
	"strings"
	"testing"
)

// MostEmpty is the share of a portrait kiosk that a step may leave empty.
const MostEmpty = 0.30

// spacingMM is the widest gap that counts as spacing between parts: the size of a target.
const spacingMM = 20

//go:embed empty.js
var emptyScript string

// Empty returns the share of the height between a kiosk's bar and dock that shows nothing. Lines of text and pictures
// count as used. A control counts up to twice the height of its content, and a text field as four lines, so that
// stretching a box gains nothing. Every remaining gap wider than spacingMM counts as empty, whole.
func Empty(t testing.TB, tab Tab, pxPerMM float64) float64 {
	t.Helper()
	return Eval[float64](t, tab, fmt.Sprintf("%s(%f)", strings.TrimSpace(emptyScript), spacingMM*pxPerMM))
}
