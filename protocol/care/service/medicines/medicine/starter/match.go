package starter

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/drugspec"
)

var (
	brackets   = regexp.MustCompile(`[(\[【][^)\]】]*[)\]】]`)
	salt       = regexp.MustCompile(`^(盐酸|硫酸氢?|磷酸|醋酸|乳酸|枸橼酸|酒石酸|马来酸|富马酸|琥珀酸|苯磺酸|甲磺酸)`)
	percentage = regexp.MustCompile(`^[\d.]+%`)
	// A variant's numeral after the dosage form, without its brackets. The escape is 型.
	looseNumeral = regexp.MustCompile(`(\p{Han})(I{1,3}|IV|[ⅠⅡⅢⅣ])\x{578b}?($|[(\[【])`)
	numerals     = strings.NewReplacer("iii", "ⅲ", "ii", "ⅱ", "i", "ⅰ")
)

func clean(name string) string {
	return looseNumeral.ReplaceAllString(drugspec.CleanName(name), "$1($2)$3")
}

// Bare removes a list's marks from a product's name, and what stands in brackets, such as a variant or a trade name.
func Bare(name string) string { return brackets.ReplaceAllString(clean(name), "") }

// Stem also removes a leading concentration, which leaves the substances and the dosage form.
func Stem(name string) string { return percentage.ReplaceAllString(Bare(name), "") }

func key(name string) string { return numerals.Replace(chart.ProductKey(clean(name))) }

// Named reports whether a product has one of the generic's own names.
func (u *Usage) Named(name string) bool {
	name = key(name)
	return slices.ContainsFunc(u.Names, func(own string) bool { return key(own) == name })
}

// Form is the dosage form that a name states.
type Form struct {
	Code  string // CV08.50.002; empty if the name states none
	Piece string // what it usually comes in

	kin string // equal for names that differ only in brackets, salt, or forms of one family
}

var forms = sync.OnceValue(func() [][]string { return rows("forms.txt") })

// FormOf reads the dosage form in a product's name, or else in a bracket of it: 天和骨通(贴膏).
func FormOf(name string) Form {
	form := formIn(salt.ReplaceAllString(Stem(name), ""))
	for _, remark := range brackets.FindAllString(drugspec.CleanName(name), -1) {
		if form.Code == "" {
			form = formIn(strings.Trim(remark, "()[]【】"))
			form.kin = ""
		}
	}
	return form
}

// swallowedForms are tablets, pills, capsules, syrups and granules.
var swallowedForms = []string{"01", "04", "05", "12", "14", "19", "20", "21", "22", "30", "54", "71"}

var notSwallowed = regexp.MustCompile(`阴道|外用|舌下|吸入|口腔|含片|口含`)

// Swallowed reports whether a product of this form is taken by mouth, as far as its name tells.
func (f Form) Swallowed(name string) bool {
	return strings.Contains(name, "口服") || slices.Contains(swallowedForms, f.Code) && !notSwallowed.MatchString(name)
}

func formIn(name string) Form {
	for _, cells := range forms() {
		for word := range strings.FieldsSeq(cells[0]) {
			stem, found := strings.CutSuffix(name, word)
			if word[0] == '^' {
				stem, found = strings.CutPrefix(name, word[1:])
			}
			if !found {
				continue
			}
			if cells[3] != "-" {
				word = cells[3]
			}
			return Form{Code: cells[1], Piece: cells[2], kin: stem + " " + word}
		}
	}
	return Form{}
}

// formTraits are the words of a dosage form that change the dose or the route. Lists use those of one group for each other.
var formTraits = [][]string{{"缓释", "控释"}, {"肠溶"}, {"舌下"}, {"阴道"}}

// StatesForm reports whether a name says all that matters in a list's own column for the dosage form.
func StatesForm(name, form string) bool {
	for _, words := range formTraits {
		in := func(text string) bool {
			return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
		}
		if in(form) && !in(name) {
			return false
		}
	}
	return true
}

type nameIndex struct{ exact, kin map[string][]*Generic }

var index = sync.OnceValue(func() nameIndex {
	x := nameIndex{map[string][]*Generic{}, map[string][]*Generic{}}
	for i := range generics() {
		g := &generics()[i]
		for _, name := range g.Names {
			x.exact[key(name)] = append(x.exact[key(name)], g)
			if kin := FormOf(name).kin; kin != "" && !g.Herb {
				x.kin[kin] = append(x.kin[kin], g)
			}
		}
	}
	return x
})

// withoutBrand drops the brackets that hold the product's trade name: the one that its list states, or a known one of
// the same substances. Any other bracket may name a variant with another dose.
func withoutBrand(name, trade string) string {
	substances := clinical.Drugs().Lookup(Stem(name))
	return brackets.ReplaceAllStringFunc(clean(name), func(bracket string) string {
		word := strings.Trim(bracket, "()[]【】")
		stated := trade != "" && chart.ProductKey(word) == chart.ProductKey(trade)
		known := len(substances) > 0 && slices.Equal(clinical.Drugs().Lookup(word), substances)
		if stated || known {
			return ""
		}
		return bracket
	})
}

// Match finds a product's generic, or nil. exact is false for one that has the same substances under another salt,
// variant or related form. A herb matches only by its whole name, because processing changes its dose and toxicity.
func Match(name, trade, strength string) (g *Generic, exact bool) {
	found, exact := index().exact[key(name)]
	if !exact {
		found = slices.DeleteFunc(slices.Clone(index().exact[key(withoutBrand(name, trade))]), func(g *Generic) bool { return g.Herb })
		exact = len(found) > 0
	}
	if !exact {
		substances := clinical.Drugs().Lookup(Stem(name))
		found = slices.DeleteFunc(slices.Clone(index().kin[FormOf(name).kin]), func(g *Generic) bool {
			return !slices.Equal(clinical.Drugs().Lookup(Stem(g.Names[0])), substances)
		})
	}
	if len(found) == 0 {
		return nil, false
	}
	at := slices.IndexFunc(found, func(g *Generic) bool { return drugspec.SameStrength(g.Strength, strength) })
	if at < 0 {
		at = slices.IndexFunc(found, func(g *Generic) bool { return g.sameConcentration(name, strength) })
	}
	return found[max(at, 0)], exact
}
