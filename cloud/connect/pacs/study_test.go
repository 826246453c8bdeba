package pacs

import (
	"strings"
	"testing"
)

func TestValidAccession(t *testing.T) {
	for number, want := range map[string]bool{
		"CT2026001":             true,
		strings.Repeat("影", 64): true,
		strings.Repeat("1", 65): false,
		"":                      false,
		"CT*":                   false,
		"CT1,CT2":               false,
		"CT1\n":                 false,
	} {
		if got := validAccession(number); got != want {
			t.Errorf("validAccession(%q) = %t, want %t", number, got, want)
		}
	}
}
