package clinical

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"
)

//go:embed data/drug_controls.txt
var drugControlTable string

// DrugControl is what law and safety demand of a product because of its substance.
type DrugControl struct {
	SkinTest bool
	Class    string // narcotic, psychotropic-1, psychotropic-2, toxic, precursor, or empty
	MaxGrams string // a decimal: of a herb, by mouth, in a day
	Handling string // of a herb, such as 先煎
}

// DrugProduct is a catalogue entry, as far as its controls depend on it.
type DrugProduct struct {
	Name        string
	Ingredients []string
	ATC         string

	Herb, Injected, OralLiquid, Systemic bool
}

type controlRow struct {
	property      string
	traits, names []string
	substances    DrugSet
}

type herbControlRow struct {
	DrugControl
	name, when string
}

type controlTable struct {
	products []controlRow
	herbs    []herbControlRow // the longest name first
	words    map[string][]string
}

// drugControls panics on a malformed table, which is part of the program.
var drugControls = sync.OnceValue(func() *controlTable {
	t := &controlTable{words: map[string][]string{}}
	for line := range strings.Lines(drugControlTable) {
		if line[0] == '#' {
			continue
		}
		if err := t.add(strings.Split(line, "|")); err != nil {
			panic(fmt.Errorf("drug control row %q: %w", line, err))
		}
	}
	slices.SortStableFunc(t.herbs, func(a, b herbControlRow) int { return len(b.name) - len(a.name) })
	return t
})

func (t *controlTable) add(cells []string) error {
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	switch len(cells) {
	case 2:
		t.words[cells[0]] = strings.Fields(cells[1])
	case 4:
		set, err := Drugs().ParseSet(cells[2])
		if err != nil {
			return err
		}
		t.products = append(t.products, controlRow{cells[0], strings.Fields(cells[1]), strings.Fields(cells[3]), set})
	case 6:
		control := DrugControl{Class: cells[2], MaxGrams: cells[4], Handling: cells[5]}
		for _, name := range strings.Fields(cells[1]) {
			t.herbs = append(t.herbs, herbControlRow{control, FoldDrugName(name), cells[3]})
		}
	default:
		return fmt.Errorf("unknown row of %d cells", len(cells))
	}
	return nil
}

// FoldDrugName removes the differences of case, width, script and spacing from a name.
func FoldDrugName(name string) string { return strings.ReplaceAll(drugKey(name), " ", "") }

func nameHasAny(name string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
}

// Control looks the product up in the built-in table.
func (p DrugProduct) Control() DrugControl {
	key := productKey{p.Name, strings.Join(p.Ingredients, "\x00"), p.ATC, p.Herb, p.Injected, p.OralLiquid, p.Systemic}
	c, known := productControls.Get(key)
	if !known {
		c = p.readControl()
		productControls.Set(key, c)
	}
	return c
}

func (p DrugProduct) readControl() (c DrugControl) {
	if p.Herb {
		return drugControls().herb(p)
	}
	name, substances := FoldDrugName(p.Name), Drugs().Resolve(p.Name, p.Ingredients, p.ATC)
	active := slices.DeleteFunc(slices.Clone(substances), func(s Substance) bool {
		return len(s.Names) == 0 && len(s.ATC) > 0 || s.Code == "sodium-chloride" || s.Code == "glucose"
	})
	compound := len(active) > 1 || strings.Contains(name, "复方")
	traits := map[string]bool{
		"single": !compound, "compound": compound, "injected": p.Injected, "liquid": p.OralLiquid, "systemic": p.Systemic,
	}
	for _, row := range drugControls().products {
		switch {
		case slices.ContainsFunc(row.traits, func(trait string) bool { return !traits[trait] }):
		case !row.substances.Contains(substances...) && !nameHasAny(name, row.names):
		case row.property == "skin-test":
			c.SkinTest = true
		case c.Class == "":
			c.Class = row.property
		}
	}
	return c
}

// herb goes by the product's name, since a substance code does not tell a raw herb from a processed one. The standard
// name and the ingredients stand in for a name that the table lacks.
func (t *controlTable) herb(p DrugProduct) DrugControl {
	f := Drugs()
	names := []string{p.Name, f.HerbName(p.Name)}
	for _, s := range f.Resolve("", append([]string{p.Name}, p.Ingredients...), "") {
		names = append(names, f.Name(s.Code))
	}
	said := ""
	for _, name := range names {
		said += FoldDrugName(name) + " "
		at := slices.IndexFunc(t.herbs, func(row herbControlRow) bool { return strings.Contains(said, row.name) })
		if at >= 0 {
			return t.asProcessed(t.herbs[at], said)
		}
	}
	return DrugControl{}
}

// asProcessed lifts the class of a herb that is controlled only when raw.
func (t *controlTable) asProcessed(row herbControlRow, name string) DrugControl {
	for _, word := range t.words["herb-neutral"] {
		name = strings.ReplaceAll(name, word, "")
	}
	processed := row.when == "raw" || row.when == "unprocessed" && nameHasAny(name, t.words["herb-processed"])
	if processed && !nameHasAny(name, t.words["herb-raw"]) {
		row.Class = ""
	}
	return row.DrugControl
}
