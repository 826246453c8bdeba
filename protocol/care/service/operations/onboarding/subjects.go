package onboarding

import (
	_ "embed"
	"slices"
	"strings"
)

//go:embed subjects.txt
var subjectTable string

// subjectCodes replaces the names in a licence's subjects with their codes. The credential's own check refuses the rest.
func subjectCodes(cell string) string {
	subjects := strings.FieldsFunc(cell, separatesNames)
	for line := range strings.Lines(subjectTable) {
		words := strings.Fields(line)
		for i, subject := range subjects {
			if words[0] != "#" && slices.Contains(words[1:], subject) {
				subjects[i] = words[0]
			}
		}
	}
	return strings.Join(subjects, " ")
}

func separatesNames(c rune) bool { return strings.ContainsRune("、,，;；/ \n", c) }
