package handover

import "strings"

const uncheckedStart, uncheckedEnd = "未识别的原文「", "」"

// UncheckedName is how the summary lists an imported sentence about medicines, so that no page shows it as a drug's name.
func UncheckedName(words string) string { return uncheckedStart + words + uncheckedEnd }

// UncheckedWords is the inverse of UncheckedName. It returns any other name as it is.
func UncheckedWords(name string) (words string, unchecked bool) {
	words, unchecked = strings.CutPrefix(name, uncheckedStart)
	if !unchecked {
		return name, false
	}
	return strings.TrimSuffix(words, uncheckedEnd), true
}
