package clinical

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

//go:embed data/drug_herbs.txt
var drugHerbTable string

// herbal knows herbs and patent medicines. It is apart from the lexicon of names because many herbs are also foods,
// and many stems of patent medicines are ordinary words: neither may be found within running text.
type herbal struct {
	herbs    map[string]string   // name -> substance code
	regional map[string]string   // regional or short name -> standard name
	patents  map[string][]string // name without dosage form -> its own code, then the herbs that rules are about
	affixes  map[string][]string // by the row's key: herb-prefix, herb-suffix, patent-form
}

// herbRemarks are what a label adds to a name: processing in brackets, and amounts. A list that was split inside
// brackets leaves half of them.
var herbRemarks = regexp.MustCompile(`\([^)]*\)?|^[^(]*\)|[\d.]+(m?g|ml|克)|[ 。.]|^辅料[为:]*|等$`)

func herbKey(name string) string { return herbRemarks.ReplaceAllString(drugKey(name), "") }

// herbRemnant reports whether a name is only the end of a remark: the 炒） of 半夏（姜炙、炒）.
func herbRemnant(name string) bool {
	return herbKey(name) == "" && !strings.ContainsAny(name, "(（")
}

// addHerbs reads names, with synonyms after "=". A first name that is a substance already keeps that code.
func (f *Formulary) addHerbs(entries []string) error {
	for _, entry := range entries {
		names := strings.Split(entry, "=")
		code := names[0]
		if known := f.lookupWords(code); len(known) == 1 {
			code = known[0]
		} else {
			f.substances[code] = Substance{Code: code, Names: names}
		}
		for _, name := range names {
			if f.herbs[herbKey(name)] != "" {
				return fmt.Errorf("%q has two meanings", name)
			}
			f.herbs[herbKey(name)] = code
		}
	}
	return nil
}

// addRegionalNames reads standard names, each with its other names after "=".
func (f *Formulary) addRegionalNames(entries []string) {
	for _, entry := range entries {
		names := strings.Split(entry, "=")
		for _, name := range names[1:] {
			f.regional[herbKey(name)] = names[0]
		}
	}
}

// HerbName returns the standard name behind a regional or short one, or "". Unlike Ingredient, it keeps species and
// processing apart.
func (f *Formulary) HerbName(name string) string { return f.regional[FoldDrugName(name)] }

// addPatents makes each product a substance of its own, so that rules can name it.
func (f *Formulary) addPatents(names, ingredients []string) error {
	var contents []string
	for _, name := range ingredients {
		found := f.Ingredient(name)
		if contents = append(contents, found...); len(found) == 0 {
			return fmt.Errorf("no herb %q", name)
		}
	}
	for _, name := range names {
		stems := f.patentStems(name)
		if len(stems) == 0 || f.patents[stems[0]] != nil {
			return fmt.Errorf("%q needs a dosage form and an unused name", name)
		}
		f.substances[name] = Substance{Code: name, Names: []string{name}}
		f.patents[stems[0]] = append([]string{name}, contents...)
	}
	return nil
}

// forInjection is the one dosage form that stands before a name.
const forInjection = "注射用"

// patentStems removes a dosage form from a name in every possible way, in the table's order.
func (f *Formulary) patentStems(name string) (stems []string) {
	key := herbKey(name)
	if stem, injected := strings.CutPrefix(key, forInjection); injected {
		return []string{stem}
	}
	for _, form := range f.affixes["patent-form"] {
		if stem, ok := strings.CutSuffix(key, form); ok && stem != "" {
			stems = append(stems, stem)
		}
	}
	return stems
}

func (f *Formulary) lookupPatent(name string) []string {
	for _, stem := range f.patentStems(name) {
		if codes := f.patents[stem]; codes != nil {
			return slices.Clone(codes)
		}
	}
	return nil
}

// Ingredient is Lookup for a name on a label's list of ingredients. It also reduces a processed herb to its base:
// 附子（制）, 制附子 and 黑顺片 are all aconite.
func (f *Formulary) Ingredient(name string) []string {
	if codes := f.Lookup(name); len(codes) > 0 {
		return codes
	}
	// Breadth first, so that the longest known name wins: 制白附子 is 白附子, which is no aconite.
	for queue := []string{herbKey(name)}; len(queue) > 0 && len(queue) < maxHerbReadings; queue = queue[1:] {
		key := queue[0]
		if code := f.herbs[key]; code != "" {
			return []string{code}
		}
		if standard := f.regional[key]; standard != "" {
			queue = append(queue, herbKey(standard))
		}
		for _, prefix := range f.affixes["herb-prefix"] {
			if rest, ok := strings.CutPrefix(key, prefix); ok {
				queue = append(queue, rest)
			}
		}
		for _, suffix := range f.affixes["herb-suffix"] {
			if rest, ok := strings.CutSuffix(key, suffix); ok {
				queue = append(queue, rest)
			}
		}
	}
	return nil
}

// maxHerbReadings bounds the search for a name that consists of affixes.
const maxHerbReadings = 200

// IsPatent reports whether a code stands for a patent medicine as a whole, rather than for an ingredient.
func (f *Formulary) IsPatent(code string) bool {
	codes := f.lookupPatent(code)
	return len(codes) > 0 && codes[0] == code
}
