// Package medication reads what a resident's question says about medicines: which it names, whether the patient takes
// them, and whether it may be about a dose.
package medication

import (
	"embed"
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"xiangyi/protocol/clinical"
)

//go:embed *.txt
var tables embed.FS

// rows panics on a faulty table, which is part of the program.
func rows(name string, width int) (out [][]string) {
	table, err := tables.ReadFile(name)
	if err != nil {
		panic(err)
	}
	for line := range strings.Lines(string(table)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, "|")
		if len(cells) != width {
			panic(fmt.Sprintf("%s: %q has %d cells, want %d", name, line, len(cells), width))
		}
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		out = append(out, cells)
	}
	return out
}

func drugSet(text string) clinical.DrugSet {
	set, err := clinical.Drugs().ParseSet(text)
	if err != nil {
		panic(err)
	}
	return set
}

// Name is a medicine, or a class of medicines, that a text names.
type Name struct {
	Word     string           // as written, folded
	Key      string           // equal for all words of one meaning
	Members  []string         // the medicines to check: Word itself, or a class's common ones
	Class    clinical.DrugSet // empty for one medicine
	LongTerm bool             // a patient who takes one of the class means that one
}

// Substances are those of all members.
func (n Name) Substances() (out []clinical.Substance) {
	for _, member := range n.Members {
		out = append(out, clinical.Drugs().Resolve(member, nil, "")...)
	}
	return out
}

// Includes reports whether the other name means the same, or only medicines of this class.
func (n Name) Includes(other Name) bool {
	outside := func(member string) bool { return !n.Class.Contains(clinical.Drugs().Resolve(member, nil, "")...) }
	return n.Key == other.Key || len(other.Members) > 0 && !slices.ContainsFunc(other.Members, outside)
}

var classes = sync.OnceValue(func() map[string]Name {
	out := map[string]Name{}
	for _, row := range rows("classes.txt", 4) {
		words := strings.Fields(row[0])
		for _, word := range words {
			out[word] = Name{
				Word:     word,
				Key:      words[0],
				Class:    drugSet(row[1]),
				Members:  strings.Fields(row[2]),
				LongTerm: row[3] != "",
			}
		}
	}
	return out
})

const (
	maxName  = 14     // characters, with salt and dosage form
	counters = "片丸粒针" // dosage forms that count what follows them, as in 两片布洛芬
)

// Named lists the medicines and classes that a text names, each word once.
func Named(text string) (out []Name) {
	runes := []rune(clinical.FoldText(text))
	latin := func(i int) bool { return i >= 0 && i < len(runes) && unicode.Is(unicode.Latin, runes[i]) }
	splitsWord := func(i int) bool { return latin(i-1) && latin(i) }
	for start := 0; start < len(runes); start++ {
		if splitsWord(start) {
			continue
		}
		end := min(start+maxName, len(runes))
		mayBeMedicine := clinical.Drugs().MayBeginName(string(runes[start:end]))
		for ; end > start+1; end-- {
			if splitsWord(end) {
				continue
			}
			n, found := classes()[string(runes[start:end])]
			if !found && mayBeMedicine {
				n, found = medicineOf(runes[start:end])
			}
			if !found {
				continue
			}
			if !slices.ContainsFunc(out, func(seen Name) bool { return seen.Word == n.Word }) {
				out = append(out, n)
			}
			start = end - 1
			break
		}
	}
	return out
}

// WithoutAllergens leaves out the names that a text has only as an allergen, as 青霉素 in 青霉素过敏能吃头孢吗. If it
// has no others, they are what it asks about.
func WithoutAllergens(names []Name, text string) []Name {
	text = clinical.FoldText(text)
	others := slices.DeleteFunc(slices.Clone(names), func(n Name) bool {
		return strings.Count(text, n.Word) == strings.Count(text, n.Word+"过敏")+strings.Count(text, n.Word+"类过敏")
	})
	if len(others) == 0 {
		return names
	}
	return others
}

func medicineOf(word []rune) (Name, bool) {
	codes := clinical.Drugs().Lookup(string(word))
	if len(codes) == 0 || slices.Equal(codes, []string{"ethanol"}) { // rubbing alcohol, or drink
		return Name{}, false
	}
	if slices.Equal(codes, clinical.Drugs().Lookup(string(word[1:]))) && strings.ContainsRune(counters, word[0]) {
		return Name{}, false
	}
	known := func(part []rune) bool { return len(clinical.Drugs().Lookup(string(part))) > 0 }
	for at := 2; at < len(word)-1; at++ {
		if known(word[:at]) && known(word[at:]) { // two medicines without a word between them
			return Name{}, false
		}
	}
	return Name{Word: string(word), Key: strings.Join(codes, "+"), Members: []string{string(word)}}, true
}
