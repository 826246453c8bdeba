package prose

import (
	"strings"
	"unicode"

	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// Vitals lists the values that a sentence of a note gives for each vital sign.
func Vitals(sentence string) map[clinical.Vital][]clinical.Quantity {
	if !strings.ContainsFunc(sentence, unicode.IsDigit) {
		return nil
	}
	return triage.VitalsInNote(sentence)
}
