package care

import (
	"maps"
	"slices"
)

// ParseHoldings reads the text of one fields.txt.
func ParseHoldings(text string) ([]Holding, error) { return readHoldings(text) }

// FieldMasks lists the values that Field.Shown may have.
func FieldMasks() []string { return slices.Sorted(maps.Keys(shownAs)) }
