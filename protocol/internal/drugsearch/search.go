// Package drugsearch ranks medicines for a typed text: a generic, trade, old or spoken name, or its beginning, in
// characters, pinyin or initials. It reads only the products' names, so it needs no stored index.
package drugsearch

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
)

// How a text matches a name, the best first. Those after begins are doubtful.
const (
	exact     = iota
	exactStem // without the form, salt or amount that was typed
	exactSound
	begins
	contains
	soundsLike
	related // by an ingredient or a regional pronunciation
	unmatched
)

// Preferences order matches of one kind, the lowest first. An alias that was typed whole has 0 or 1 if it prefers a product.
const (
	ownPreference = 2
	aliasPenalty  = 3
)

var (
	amountPattern = regexp.MustCompile(`(?i)(\d*\.\d+|\d{3,})$|([\d.]+) ?(?:ml|mg|g|万.*)$`)
	numberPattern = regexp.MustCompile(`[\d.]+`)
)

// Query is a typed text.
type Query struct {
	name          // of the text without its amount
	whole  term   // all of the text but a concentration
	amount string // 250ml in NS 250ml
	latin  bool
}

// Parse reads a typed text.
func Parse(text string) *Query {
	text = normal.Text(text)
	q := &Query{name: parseName(amountPattern.ReplaceAllString(text, ""))}
	q.whole = newTerm(fold(percentPattern.ReplaceAllString(text, "")), 0, name{})
	q.amount = amountPattern.FindString(text)
	q.latin = len(q.whole.text) == length(q.whole.text)
	return q
}

// Match is how well a product answers a Query.
type Match struct {
	*entry
	text             string // of the term that matched
	kind, preference int
	misfit           int // 1 for another form, salt, variant, concentration or strength than the text asks for
}

// Found reports whether the product is a result.
func (m Match) Found() bool { return m.kind < unmatched }

// Compare puts the better match first, then the plain medicine before a compound, and tablets before other forms.
func (m Match) Compare(o Match) int {
	return cmp.Or(m.kind-o.kind, m.misfit-o.misfit, m.preference-o.preference,
		length(m.stem)-length(o.stem), m.form-o.form, len(m.spellings[0])-len(o.spellings[0]))
}

// Match rates a product. indexed says that the catalogue's own index finds it, which makes it at least a doubtful result.
func (q *Query) Match(p Product, indexed bool) Match {
	e := entryOf(p)
	best := Match{entry: e, kind: unmatched}
	if indexed {
		best.kind = related
	}
	consider := func(t *term, kind int, fits bool) {
		m := Match{entry: e, text: t.text, kind: kind, preference: t.preference}
		if !t.own && kind > exactStem {
			m.preference += aliasPenalty
		}
		if !fits || !e.fits(&t.means) {
			m.misfit = 1
		}
		if m.Found() && m.Compare(best) < 0 {
			best = m
		}
	}
	lacks := func(qualifier string) bool { return !slices.Contains(e.qualifiers, qualifier) }
	asTyped := q.amountFits(e.strength) && !slices.ContainsFunc(q.qualifiers, lacks)
	for i := range e.terms {
		t := &e.terms[i]
		if kind := q.kindOf(t); kind < unmatched {
			consider(t, kind, e.fits(&name{percent: q.percent}))
		}
		if q.stem != "" && slices.Contains(q.spellings, t.text) {
			consider(t, exactStem, asTyped && e.fits(&q.name))
		}
	}
	return best
}

// amountFits compares the unit too if one was typed: 1mg is not the 1 of 1ml:5mg.
func (q *Query) amountFits(strength string) bool {
	if q.amount == "" {
		return true
	}
	typed, hasUnit := drugspec.Amounts(q.amount)
	if !hasUnit {
		return slices.Contains(numberPattern.FindAllString(strength, -1), numberPattern.FindString(q.amount))
	}
	stated, _ := drugspec.Amounts(strength)
	return slices.ContainsFunc(stated, func(a drugspec.Amount) bool {
		return a.Unit == typed[0].Unit && math.Abs(a.Value-typed[0].Value) <= 1e-6*a.Value
	})
}

func (q *Query) kindOf(t *term) int {
	text, sound := q.whole.text, q.whole.pinyin
	spelled := func(test func(a, b string) bool) bool {
		return q.latin && (test(t.pinyin, sound) || test(t.initials, text))
	}
	switch {
	case text == "":
		return unmatched
	case t.text == text:
		return exact
	case !t.own && len(t.text) == length(t.text): // the beginning of NS or aspirin would pass for initials
		return unmatched
	case spelled(func(a, b string) bool { return a == b }):
		return exactSound
	case strings.HasSuffix(text, "i") && (extendsNumeral(t.text, text) || spelled(extendsNumeral)): // Ⅰ does not begin Ⅱ
		return contains
	case strings.HasPrefix(t.text, text) || spelled(strings.HasPrefix):
		return begins
	case t.own && len(text) > 1 && (strings.Contains(t.text, text) || spelled(strings.Contains)):
		return contains
	case !q.latin && length(text) > 1 && strings.HasPrefix(t.pinyin, sound):
		return soundsLike
	}
	return unmatched
}

func extendsNumeral(spelling, typed string) bool { return strings.HasPrefix(spelling, typed+"i") }

// needsConcentration reports whether the matched name stands for several concentrations, as GS does.
func (m Match) needsConcentration() bool {
	percents := map[float64]bool{}
	for _, t := range m.terms {
		if t.text == m.text && t.means.percent > 0 {
			percents[t.means.percent] = true
		}
	}
	return len(percents) > 1
}

// Certain reports whether the first of the ranked results may be preselected. It may not if the text fits another
// medicine as well, whether the catalogue has that one or not: 泼尼松 must not become 泼尼松龙. Among herbs only
// the results count, since the initials of most herbs are also those of some trade name.
func (q *Query) Certain(results []Product, herbs bool) bool {
	if len(results) == 0 {
		return false
	}
	first := q.Match(results[0], false)
	tooShort := first.kind == begins && len(q.whole.text) < len("abcd") // a character, or three letters
	unstated := q.percent == 0 && first.needsConcentration()
	if first.kind > begins || first.misfit > 0 || tooShort || unstated {
		return false
	}
	rival := func(p Product, within int) bool {
		m := q.Match(p, false)
		extendsFirst := strings.HasPrefix(m.stem, first.stem) && m.kind >= first.kind && m.kind > exactStem
		return m.kind <= within && m.stem != first.stem && !extendsFirst
	}
	within := first.kind
	if within == exactSound { // initials may as well be a beginning
		within = begins
	}
	otherVariant := func(p Product) bool { // (Ⅰ) and (Ⅱ), or 30R and 50R, fit equally
		m := q.Match(p, false)
		tied := m.kind == first.kind && m.misfit == 0 && m.text == first.text && m.form == first.form
		lacks := func(v string) bool { return !slices.Contains(m.qualifiers, v) && !slices.Contains(words["prefix"], v) }
		return tied && slices.ContainsFunc(first.qualifiers, lacks)
	}
	if slices.ContainsFunc(results, func(p Product) bool { return rival(p, within) || otherVariant(p) }) {
		return false
	}
	return herbs || !slices.ContainsFunc(aliases().generics, func(g string) bool { return rival(Product{Generic: g}, first.kind) })
}
