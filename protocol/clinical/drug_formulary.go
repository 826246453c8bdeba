package clinical

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
)

var (
	//go:embed data/drug_substances.txt
	drugSubstanceTable string
	//go:embed data/drug_allergens.txt
	drugAllergenTable string
	//go:embed data/drug_names.txt
	drugNameTable string
)

// Substance is an active ingredient.
type Substance struct {
	Code  string   // stable; for an unknown ingredient, its name as entered
	Names []string // the usual one first; none for an unknown ingredient
	ATC   []string // none for a herb or an unknown ingredient
}

// Formulary knows substances, compound products and allergy classes. It is immutable.
type Formulary struct {
	substances map[string]Substance
	byATC      map[string][]string // full ATC code -> substance codes
	classes    map[string]allergyClass
	names      drugLexicon // substances, products, salts and dosage forms
	history    drugLexicon // the same, with classes and the vocabulary of allergy histories
	aliases    []DrugAlias
	openings   map[string]bool // see MayBeginName
	herbal
}

type allergyClass struct {
	name             string
	inferred         bool // an allergy to one member covers the others
	members, related DrugSet
}

const fullATCLength = 7

// DrugTables returns the built-in tables in the form that ParseFormulary reads.
func DrugTables() (substances, allergens string) {
	return drugSubstanceTable + drugHerbTable, drugAllergenTable + drugNameTable // these need the salts and forms
}

// Drugs returns the built-in formulary.
func Drugs() *Formulary { return builtInFormulary() }

var builtInFormulary = sync.OnceValue(func() *Formulary {
	f, err := ParseFormulary(DrugTables())
	if err != nil {
		panic(err) // the tables are part of the program
	}
	return f
})

// ParseFormulary reads a substance table and an allergen table. It refuses a name with two meanings and a reference
// to a missing substance.
func ParseFormulary(substances, allergens string) (*Formulary, error) {
	f := &Formulary{
		substances: map[string]Substance{},
		byATC:      map[string][]string{},
		classes:    map[string]allergyClass{},
		herbal: herbal{
			herbs:    map[string]string{},
			regional: map[string]string{},
			patents:  map[string][]string{},
			affixes:  map[string][]string{},
		},
	}
	for line := range strings.Lines(substances + "\n" + allergens) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, "|")
		first := strings.TrimSpace(cells[0])
		var err error
		switch {
		case len(cells) == 2 && drugRoles[first] != 0:
			err = f.addWords(drugRoles[first], strings.Fields(cells[1]))
		case len(cells) == 2 && first == "herbs":
			err = f.addHerbs(strings.Fields(cells[1]))
		case len(cells) == 2 && (first == "herb-prefix" || first == "herb-suffix" || first == "patent-form"):
			f.affixes[first] = append(f.affixes[first], strings.Fields(cells[1])...)
		case len(cells) == 2 && first == "herb-regional":
			f.addRegionalNames(strings.Fields(cells[1]))
		case len(cells) == 3 && first == "patent":
			err = f.addPatents(strings.Fields(cells[1]), strings.Fields(cells[2]))
		case len(cells) == 4 && first == "names":
			err = f.addAliases(strings.Fields(cells[1]), strings.Fields(cells[2]), strings.Fields(cells[3]))
		case len(cells) == 4:
			err = f.addSubstance(Substance{first, strings.Fields(cells[1]), strings.Fields(cells[2])}, strings.Fields(cells[3]))
		case len(cells) == 5 && (first == "class" || first == "group"):
			err = f.addClass(first == "class", strings.TrimSpace(cells[1]), strings.Fields(cells[2]), cells[3], cells[4])
		default:
			err = fmt.Errorf("unknown row of %d cells", len(cells))
		}
		if err != nil {
			return nil, fmt.Errorf("formulary row %q: %w", line, err)
		}
	}
	f.indexOpenings()
	return f, nil
}

func (f *Formulary) addSubstance(s Substance, tradeNames []string) error {
	names, codes := slices.Concat(s.Names, tradeNames), strings.Fields(strings.ReplaceAll(s.Code, "+", " "))
	if !strings.Contains(s.Code, "+") {
		f.substances[s.Code] = s
		names = append(names, s.Code)
	}
	if _, err := f.ParseSet(strings.Join(codes, " ")); err != nil {
		return err
	}
	for _, atc := range s.ATC {
		if len(atc) == fullATCLength {
			f.byATC[atc] = codes
		}
	}
	if herb := len(s.ATC) == 0 && len(codes) == 1; herb { // its names are different herbs to a prescriber
		f.aliases = append(f.aliases, DrugAlias{Generics: s.Names, Inferred: true})
	} else if len(s.Names) > 0 {
		f.aliases = append(f.aliases, DrugAlias{Generics: s.Names[:1], Names: names[1:], Inferred: true})
	}
	return f.addNames(names, codes)
}

// DrugAlias lists other names of a medicine.
type DrugAlias struct {
	Generics []string // each may state a dosage form and a concentration; the likeliest first
	Names    []string
	Inferred bool // the names only share a substance code, as the insulins do
}

// Aliases returns the trade, old and spoken names of medicines. Callers must not change them.
func (f *Formulary) Aliases() []DrugAlias { return f.aliases }

func (f *Formulary) addAliases(generics, trade, spoken []string) error {
	f.aliases = append(f.aliases, DrugAlias{Generics: generics, Names: slices.Concat(trade, spoken)})
	for _, generic := range generics {
		if codes := f.lookupWords(generic); len(codes) > 0 {
			return f.addNames(trade, codes)
		}
	}
	return nil
}

func (f *Formulary) addNames(names, codes []string) error {
	for _, name := range names {
		if !f.names.add(name, drugWord{role: roleAllergen, codes: codes}) {
			return fmt.Errorf("%q has two meanings", name)
		}
		f.history.add(name, drugWord{role: roleAllergen, codes: codes})
	}
	return nil
}

// addClass lets a class name override a substance's in histories: 青霉素 there means the class.
func (f *Formulary) addClass(inferred bool, code string, names []string, members, related string) (err error) {
	if len(names) == 0 || f.Name(code) != code {
		return fmt.Errorf("class %q needs a name and an unused code", code)
	}
	c := allergyClass{name: names[0], inferred: inferred}
	if c.members, err = f.ParseSet(members); err != nil {
		return err
	}
	c.related, err = f.ParseSet(related)
	f.classes[code] = c
	for _, name := range append(names, code) {
		f.history.add(name, drugWord{role: roleAllergen, codes: []string{code}})
	}
	return err
}

func (f *Formulary) addWords(role byte, words []string) error {
	for _, word := range words {
		if role == roleSalt || role == roleForm {
			f.names.add(word, drugWord{role: role})
		}
		meaning := drugWord{role: role}
		if role == roleSevere {
			meaning = drugWord{role: roleReaction, severe: true}
		}
		if !f.history.add(word, meaning) {
			return fmt.Errorf("%q has two meanings", word)
		}
	}
	return nil
}

// Substance returns the substance with a code. An unknown one has only that code.
func (f *Formulary) Substance(code string) Substance {
	s := f.substances[code]
	s.Code = code
	return s
}

// Name returns the usual Chinese name of a substance or allergy class, or the code if it is unknown.
func (f *Formulary) Name(code string) string {
	if s := f.substances[code]; len(s.Names) > 0 {
		return s.Names[0]
	}
	if c, ok := f.classes[code]; ok {
		return c.name
	}
	return code
}

// Lookup returns the substance codes behind a generic, trade, compound or patent medicine's name, with or without salt
// and dosage form. It returns none unless it understands the whole name.
func (f *Formulary) Lookup(name string) (codes []string) {
	codes = f.lookupPatent(name)
	for _, code := range f.lookupWords(name) {
		if !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	return codes
}

func (f *Formulary) lookupWords(name string) (codes []string) {
	for _, w := range f.names.scan(name, nil) {
		if w.role == roleUnread {
			return nil
		}
		codes = append(codes, w.codes...)
	}
	return codes
}

// drugBrackets matches a variant or pack after a generic name: 口服补液盐散（Ⅲ）.
var drugBrackets = regexp.MustCompile(`[(（][^()（）]*[)）]$`)

// Resolve returns what a catalogue product contains. Its generic name can add ingredients that the entry omits, and
// its ATC code stands in for ingredients that are not known by name.
func (f *Formulary) Resolve(generic string, ingredients []string, atc string) (out []Substance) {
	var codes, unknown []string
	for _, name := range ingredients {
		found := f.Ingredient(name)
		if codes = append(codes, found...); len(found) == 0 && !herbRemnant(name) {
			unknown = append(unknown, name)
		}
	}
	if len(unknown) > 0 || len(codes) == 0 {
		more := slices.DeleteFunc(slices.Clone(f.byATC[atc]), func(c string) bool { return slices.Contains(codes, c) })
		if codes = append(codes, more...); len(more) >= len(unknown) {
			unknown = nil
		}
	}
	for _, code := range slices.Concat(codes, f.namedIn(generic), unknown) {
		if !slices.ContainsFunc(out, func(s Substance) bool { return s.Code == code }) {
			out = append(out, f.Substance(code))
		}
	}
	if atc != "" && !(DrugSet{atc}).Contains(out...) {
		out = append(out, Substance{Code: atc, ATC: []string{atc}})
	}
	return out
}

// DrugSet selects substances by ATC prefix or code. A code after a minus sign is excluded.
type DrugSet []string

// ParseSet reads space-separated terms.
func (f *Formulary) ParseSet(text string) (DrugSet, error) {
	set := DrugSet(strings.Fields(text))
	for _, term := range set {
		if _, known := f.substances[strings.TrimPrefix(term, "-")]; !known && (term[0] < 'A' || term[0] > 'V') {
			return nil, fmt.Errorf("no substance %q", term)
		}
	}
	return set, nil
}

// Contains reports whether any of the substances is in the set.
func (set DrugSet) Contains(substances ...Substance) bool {
	for _, s := range substances {
		selects := func(term string) bool {
			return term == s.Code || slices.ContainsFunc(s.ATC, func(atc string) bool { return strings.HasPrefix(atc, term) })
		}
		if slices.ContainsFunc(set, selects) && !slices.Contains(set, "-"+s.Code) {
			return true
		}
	}
	return false
}

// Members returns the sorted names of the known substances in a set.
func (f *Formulary) Members(set DrugSet) (names []string) {
	for code, s := range f.substances {
		if set.Contains(s) {
			names = append(names, f.Name(code))
		}
	}
	slices.Sort(names)
	return names
}
