// Package medication reads what a resident's question says about medicines: whether it names one, whether the patient
// takes it, and whether the patient's group must not.
package medication

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/clinical"
)

//go:embed contraindications.txt
var contraindicationTable string

// Contraindication tells a group not to take a medicine. Text and Source are in Chinese.
type Contraindication struct {
	Text, Source string

	traits     []string
	substances clinical.DrugSet
	words      []string // class and folk names that the formulary lacks
}

var contraindications = sync.OnceValue(func() []Contraindication {
	all, err := parseContraindications(contraindicationTable)
	if err != nil {
		panic(err) // the table is part of the program
	}
	return all
})

func parseContraindications(table string) (out []Contraindication, err error) {
	for line := range strings.Lines(table) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, "|")
		if len(cells) != 5 {
			return nil, fmt.Errorf("contraindication %q: %d cells, want 5", line, len(cells))
		}
		substances, err := clinical.Drugs().ParseSet(cells[1])
		if err != nil {
			return nil, fmt.Errorf("contraindication %q: %w", line, err)
		}
		out = append(out, Contraindication{
			Text:       strings.TrimSpace(cells[3]),
			Source:     strings.TrimSpace(cells[4]),
			traits:     strings.Fields(cells[0]),
			substances: substances,
			words:      strings.Fields(cells[2]),
		})
	}
	return out, nil
}

// Contraindicated lists the contraindications, for a patient with the traits, of the medicines that a question names by
// generic, trade or compound name. Finding none does not mean that a medicine is safe.
func Contraindicated(question string, traits []string) (out []Contraindication) {
	text := clinical.FoldText(question)
	named := clinical.Drugs().Mentioned(question)
	inText := func(word string) bool { return strings.Contains(text, word) }
	ofPatient := func(trait string) bool { return slices.Contains(traits, trait) }
	for _, c := range contraindications() {
		if !slices.ContainsFunc(c.traits, ofPatient) {
			continue
		}
		if c.substances.Contains(named...) || slices.ContainsFunc(c.words, inText) {
			out = append(out, c)
		}
	}
	return out
}
